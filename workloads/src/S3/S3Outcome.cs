using System.Net;
using Amazon.Runtime;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Workloads.Aws;

namespace Elastickv.Jepsen.Workloads.S3;

/// <summary>
/// What an error says about a request. Status 4xx and 501 are refusals: nothing was done. Other 5xx leave it open, unless their text says that nothing was done; so do a conflict, which is
/// the store's with itself, a timeout, and a connection that broke. Only what found no connection was certainly not sent.
/// </summary>
internal static class S3Outcome
{
    private const string Conflict = "OperationAborted";

    /// <param name="error">What the SDK threw.</param>
    /// <param name="isRead">A read that was answered with an error changed nothing and showed nothing.</param>
    public static ObjectAnswer Of(Exception error, bool isRead)
    {
        var type = error switch
        {
            AmazonServiceException { StatusCode: >= HttpStatusCode.Continue } answered => isRead || IsRefusal(answered) ? OperationType.Fail : OperationType.Info,
            _ when AwsCall.IsNotSent(error) => OperationType.Fail,
            _ => OperationType.Info,
        };
        return new ObjectAnswer(type, AwsCall.Describe(error), null) { Failure = AwsCall.Classify(error) };
    }

    public static bool IsConflict(Exception error) => error is AmazonServiceException { ErrorCode: Conflict };

    private static bool IsRefusal(AmazonServiceException answered) =>
        (answered.StatusCode is >= HttpStatusCode.BadRequest and < HttpStatusCode.InternalServerError or HttpStatusCode.NotImplemented && answered.ErrorCode != Conflict)
        || answered.Message.StartsWith("nothing was done", StringComparison.Ordinal);
}
