using System.Text.Json.Nodes;
using Elastickv.Node.Redis.Requests;
using Microsoft.AspNetCore.Http;

namespace Elastickv.Node.AwsJson;

/// <summary>
/// The real elastickv's error format for DynamoDB and SQS. Error types have no namespace. Followers proxy requests
/// through a map of leader addresses. Cluster failures are 5xx even if the request had no effect.
/// </summary>
/// <param name="proxyError">The error type of a follower that cannot reach the leader.</param>
/// <param name="internalError">The error type of other failures.</param>
internal abstract class UpstreamJsonDialect(string proxyError, string internalError) : JsonDialect(model: "")
{
    public override JsonReply? LeaderUnmapped => Unavailable("leader address not found");

    public override JsonReply Refused(JsonObject error)
    {
        (string type, string message) = Reword(
            error["__type"]!.GetValue<string>().Split('#')[^1], error["message"]!.GetValue<string>());
        return Error(StatusCodes.Status400BadRequest, type, message);
    }

    public override JsonReply Failed(InnerAnswer answer)
    {
        if (answer.Error == ErrorReplies.LeaderNotFound)
            return Unavailable("no raft leader currently available");

        return ErrorReplies.FindNetworkError(answer.Error) is { } reason
            ? Unavailable("leader proxy error: " + reason)
            : Error(StatusCodes.Status500InternalServerError, internalError, ErrorReplies.WithoutCode(answer.Error));
    }

    /// <summary>Translates an error's type and message to upstream's.</summary>
    protected abstract (string Type, string Message) Reword(string type, string message);

    private JsonReply Unavailable(string message) =>
        Error(StatusCodes.Status503ServiceUnavailable, proxyError, message);

    private static JsonReply Error(int status, string type, string message) =>
        new(status, Json.Bytes(new AwsException(type, message).ToJson()), type);
}
