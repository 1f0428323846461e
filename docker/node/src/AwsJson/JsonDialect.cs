using System.Text.Json.Nodes;
using Elastickv.Node.Redis.Requests;
using Microsoft.AspNetCore.Http;

namespace Elastickv.Node.AwsJson;

/// <summary>
/// Formats a JSON protocol's responses. This base class follows AWS: status 400 means no effect, and 500 an unknown
/// outcome.
/// </summary>
/// <param name="model">The namespace of the protocol's errors.</param>
internal class JsonDialect(string model)
{
    /// <summary>
    /// The response of a follower that has no address configured for the leader; null if this dialect needs none.
    /// </summary>
    public virtual JsonReply? LeaderUnmapped => null;

    public virtual JsonReply Done(string operation, ReadOnlyMemory<byte> answer) =>
        new(StatusCodes.Status200OK, answer);

    /// <summary>Builds the response to a rejected request, which changed nothing.</summary>
    public virtual JsonReply Refused(JsonObject error) => new(StatusCodes.Status400BadRequest, Json.Bytes(error));

    /// <summary>Builds the response to a cluster failure with a definite or unknown outcome.</summary>
    public virtual JsonReply Failed(InnerAnswer answer) => answer.End == InnerEnd.NotDone
        ? Refused(new AwsException(model + "ThrottlingException", "nothing was done: " + answer.Error).ToJson())
        : new JsonReply(
            StatusCodes.Status500InternalServerError,
            Json.Bytes(
                new AwsException(model + "InternalServerError", "the outcome is unknown: " + answer.Error).ToJson()));
}
