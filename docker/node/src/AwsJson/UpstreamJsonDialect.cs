using System.Text.Json.Nodes;
using Elastickv.Node.Redis.Requests;
using Microsoft.AspNetCore.Http;

namespace Elastickv.Node.AwsJson;

/// <summary>
/// The real elastickv's error format for DynamoDB and SQS. Error types have no namespace. Followers proxy requests
/// through a map of leader addresses. A failure of the cluster gets a fixed text, which hides its cause.
/// </summary>
/// <param name="unavailable">The message of a follower that cannot reach the leader.</param>
/// <param name="internalError">The error type of other failures.</param>
internal abstract class UpstreamJsonDialect(string unavailable, string internalError) : JsonDialect(model: "")
{
    public override JsonReply? LeaderUnmapped => Unavailable;

    private JsonReply Unavailable => Error(StatusCodes.Status503ServiceUnavailable, "ServiceUnavailable", unavailable);

    public override JsonReply Refused(JsonObject error)
    {
        (string type, string message) = Reword(
            error["__type"]!.GetValue<string>().Split('#')[^1], error["message"]!.GetValue<string>());
        return Error(StatusCodes.Status400BadRequest, type, message);
    }

    public override JsonReply Failed(InnerAnswer answer)
    {
        bool isOfProxy = ErrorReplies.FindNetworkError(answer.Error) is not null;
        if (answer.Error == ErrorReplies.LeaderNotFound || (isOfProxy && answer.IsRead))
            return Unavailable;

        return !answer.IsRead && (isOfProxy || answer.End == InnerEnd.Unknown)
            ? Error(StatusCodes.Status409Conflict, "OperationOutcomeUnknown", "Operation outcome unknown")
            : Error(StatusCodes.Status500InternalServerError, internalError, "internal error");
    }

    /// <summary>Translates an error's type and message to upstream's.</summary>
    protected abstract (string Type, string Message) Reword(string type, string message);

    private static JsonReply Error(int status, string type, string message) =>
        new(status, Json.Bytes(new AwsException(type, message).ToJson()), type);
}
