using System.Text.Json.Nodes;
using Elastickv.Node.Redis.Requests;
using Microsoft.AspNetCore.Http;

namespace Elastickv.Node.AwsJson;

/// <summary>
/// How a JSON protocol words its responses. This class is the reference profile, which follows AWS: status 400 says
/// that nothing was done, 500 that the outcome is unknown.
/// </summary>
/// <param name="model">The namespace of the protocol's errors.</param>
internal class JsonDialect(string model)
{
    /// <summary>The response of a follower whose leader map lacks the leader; null if the map is not needed.</summary>
    public virtual JsonReply? LeaderUnmapped => null;

    /// <summary>The request was carried out.</summary>
    public virtual JsonReply Done(string operation, ReadOnlyMemory<byte> answer) =>
        new(StatusCodes.Status200OK, answer);

    /// <summary>The operation refused the request and changed nothing.</summary>
    public virtual JsonReply Refused(JsonObject error) => new(StatusCodes.Status400BadRequest, Json.Bytes(error));

    /// <summary>The cluster did not carry out the request, or may not have.</summary>
    public virtual JsonReply Failed(InnerAnswer answer) => answer.End == InnerEnd.NotDone
        ? Refused(new AwsException(model + "ThrottlingException", "nothing was done: " + answer.Error).ToJson())
        : new JsonReply(
            StatusCodes.Status500InternalServerError,
            Json.Bytes(
                new AwsException(model + "InternalServerError", "the outcome is unknown: " + answer.Error).ToJson()));
}
