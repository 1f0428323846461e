using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>Chooses the part of a long operation that a report shows first.</summary>
internal static class OperationQuote
{
    private const int LongestWhole = 200, LongestPart = 400;

    /// <summary>
    /// Returns the command of a sequence that a finding is about, with its reply, or else the value's beginning.
    /// Returns null for a value that is short enough.
    /// </summary>
    /// <remarks>
    /// A finding cites whole operations, so its message must tell. That quotes the wrong command first, maybe
    /// shortened, and then its reply.
    /// </remarks>
    public static string? Find(OperationValue value, string message)
    {
        var whole = value.ToString();
        if (whole.Length <= LongestWhole)
            return null;
        var (said, steps) = (Unquote(message), value.Items ?? []);
        var quoted =
            from step in steps.Index()
            where step.Item is { Count: > 1 } && step.Item[0].Text is { Length: > 1 }
            let request = string.Join(' ', step.Item.Items!.Value[..^1])
            let reply = step.Item[step.Item.Count - 1].ToString()
            let at = said.IndexOf($"{step.Item[0].Text} ", StringComparison.Ordinal)
            where at >= 0
            orderby at, said.AsSpan(at).CommonPrefixLength(Unquote($"{request} returned {reply}")) descending
            select $"{step.Index + 1} of {steps.Length}: {Clip(request, LongestPart)} → {Clip(reply, LongestPart)}";
        return quoted.FirstOrDefault() ?? Clip(whole, LongestWhole);
    }

    private static string Unquote(string text) => text.Replace("\"", "", StringComparison.Ordinal);

    private static string Clip(string text, int length) => text.Length > length ? $"{text[..length]}…" : text;
}
