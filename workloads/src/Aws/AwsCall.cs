using System.Net;
using Amazon.Runtime;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Workloads.Aws;

/// <summary>One request by the SDK of AWS, and what the exceptions mean that it answers trouble with.</summary>
internal static class AwsCall
{
    /// <summary>The message of an error whose response has no body.</summary>
    public const string NoMessage = "the response has no message";

    /// <summary>Asks, and waits no longer than <paramref name="limit"/>.</summary>
    /// <param name="limit">How long.</param>
    /// <param name="ask">Sends the request.</param>
    /// <param name="failed">What is known after an error.</param>
    /// <param name="cancellationToken">Ends the wait, and not what was sent.</param>
    public static async Task<TAnswer> AskAsync<TAnswer>(
        TimeSpan limit, Func<CancellationToken, Task<TAnswer>> ask, Func<Exception, TAnswer> failed, CancellationToken cancellationToken)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        stop.CancelAfter(limit);
        try
        {
            return await ask(stop.Token);
        }
        catch (Exception error) when (error is AmazonServiceException or AmazonClientException or HttpRequestException or IOException or OperationCanceledException or TimeoutException)
        {
            return failed(error);
        }
    }

    /// <summary>Whether a request found no connection, and so certainly was not sent.</summary>
    public static bool IsNotSent(Exception error)
    {
        for (var cause = error; cause is not null; cause = cause.InnerException)
        {
            if (cause is HttpRequestException { HttpRequestError: HttpRequestError.ConnectionError or HttpRequestError.NameResolutionError })
                return true;
        }

        return false;
    }

    /// <summary>The node's error code and message, or the suite's own words if no reply came.</summary>
    public static string Describe(Exception error) => error switch
    {
        AmazonServiceException { ErrorCode: { Length: > 0 } code } => $"{code}: {error.Message}",
        AmazonServiceException { StatusCode: >= HttpStatusCode.Continue and var status } => $"{status}: {error.Message}",
        HttpRequestException { StatusCode: { } status } => $"{status}: {error.Message}",
        _ when IsNotSent(error) => $"{OwnWords.NotSent}{error.Message}",
        OperationCanceledException or TimeoutException => $"{OwnWords.NoAnswer}timeout",
        _ => $"{OwnWords.NoAnswer}{error.GetBaseException().Message}",
    };

    public static Failure Classify(Exception error) => error switch
    {
        AmazonServiceException
        {
            Message: NoMessage, StatusCode: HttpStatusCode.InternalServerError or HttpStatusCode.ServiceUnavailable,
        } => Failure.BareStatus,
        AmazonServiceException { ErrorCode.Length: > 0 } => Failure.NodeError,
        AmazonServiceException { StatusCode: >= HttpStatusCode.Continue } => Failure.NodeError,
        HttpRequestException { StatusCode: not null } => Failure.NodeError,
        _ when IsNotSent(error) => Failure.NotSent,
        OperationCanceledException or TimeoutException => Failure.TimedOut,
        _ => Failure.Lost,
    };
}
