using System.Text;
using System.Text.RegularExpressions;

namespace Elastickv.Node.Codecs;

/// <summary>Rewords the node's own errors for its clients. Those that a protocol defines stay.</summary>
internal static partial class DriftedErrors
{
    private static readonly (string Old, string New)[] Words =
    [
        ("leader", "primary"), ("deadline exceeded", "timed out"), ("outcome unknown", "result uncertain"),
        ("unavailable", "not ready"), ("overloaded", "saturated"), ("conflict", "contention"), ("store:", "storage:"),
        ("encrypt", "ciph"), ("dial tcp", "connect to"), ("internal error", "unexpected failure"), ("raft", "group"),
    ];

    [GeneratedRegex("""(?<="message":"|<Message>)[^"<]*""", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Message { get; }

    /// <summary>Changes a text's words, hides its cause, or in Redis also gives it a new code.</summary>
    public static string Reword(string text, bool hasCode = false)
    {
        var drift = Drift.Current;
        var changed = Words.Aggregate(text, (all, word) => all.Replace(word.Old, word.New, StringComparison.Ordinal));
        return drift.Errors == 0 || changed == text ? text : drift.Errors switch
        {
            2 => $"{(hasCode ? "ERR " : "")}request failed, reason E{drift.Draw(text.Split(':')[0], 1000)}",
            3 when hasCode => "CLUSTERERR " + changed.Split(' ', 2)[^1],
            _ => changed,
        };
    }

    /// <summary>Rewords the message in the JSON or XML of an HTTP error.</summary>
    public static ReadOnlyMemory<byte> Reword(int status, ReadOnlyMemory<byte> body) =>
        status < 400 || Drift.Current.Errors == 0
            ? body
            : Encoding.UTF8.GetBytes(Message.Replace(Encoding.UTF8.GetString(body.Span), text => Reword(text.Value)));
}
