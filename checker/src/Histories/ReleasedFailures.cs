using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>
/// Infers a <see cref="Failure"/> from the error texts of earlier releases, which recorded no category. The table is
/// frozen and does not track current client messages.
/// </summary>
internal static partial class ReleasedFailures
{
    /// <summary>The text by which known-issue entries match a client timeout.</summary>
    public const string Timeout = "no answer: timeout";

    /// <summary>Error prefixes and their categories. The first match wins.</summary>
    private static readonly (string Start, Failure Failure)[] Rows =
    [
        ("not sent: connect: timeout", Failure.NotSentInTime),
        ("not sent: timeout", Failure.NotSentInTime),
        ("not sent: connection closed by the server while idle", Failure.ClosedWhileIdle),
        ("not sent: ", Failure.NotSent),
        (Timeout, Failure.TimedOut),
        ("TaskCanceledException: ", Failure.TimedOut),
        ("OperationCanceledException: ", Failure.TimedOut),
        ("TimeoutException: ", Failure.TimedOut),
        ("UnprocessedItems: ", Failure.TimedOut),
        ("no answer: malformed reply", Failure.WrongReply),
        ("no answer: ", Failure.Lost),
        ("no reply", Failure.Lost),
        ("HttpRequestException: ", Failure.Lost),
        ("HttpIOException: ", Failure.Lost),
        ("IOException: ", Failure.Lost),
        ("InternalServerError: the response has no message", Failure.BareStatus),
        ("ServiceUnavailable: the response has no message", Failure.BareStatus),
        ("DELETE was acknowledged, but", Failure.GivenUp),
        ("another process is draining the queue", Failure.GivenUp),
        ("the drain did not reach an empty queue", Failure.GivenUp),
        ("SCAN did not finish in ", Failure.GivenUp),
        ("EXEC was aborted (nil reply)", Failure.Aborted),
        ("EVAL found not enough money", Failure.Declined),
        ("foreign reply: ", Failure.ForeignReply),
        ("EXEC was answered with [-", Failure.NodeError),
    ];

    /// <summary>Classifies an error text, defaulting to a node error. Returns null for null.</summary>
    public static Failure? Read(string? error)
    {
        if (error is null)
            return null;
        foreach (var (start, failure) in Rows)
        {
            if (error.StartsWith(start, StringComparison.Ordinal))
                return failure;
        }

        return WrongReply().IsMatch(error) ? Failure.WrongReply : Failure.NodeError;
    }

    [GeneratedRegex(
        @"^([A-Z]+ was answered with |(LIST|TransactGetItems) returned |requested \d+ items|the response reports no)",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex WrongReply();
}
