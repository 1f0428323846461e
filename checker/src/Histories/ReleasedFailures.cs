using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>
/// Earlier releases recorded only the text of a failure. This table has their words, and does not follow the clients.
/// </summary>
internal static partial class ReleasedFailures
{
    /// <summary>What the entries of known issues call a timeout of the client.</summary>
    public const string Timeout = "no answer: timeout";

    /// <summary>The first row that begins the text decides.</summary>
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

    /// <summary>Null if there is no error.</summary>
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
