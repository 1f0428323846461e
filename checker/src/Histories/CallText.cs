using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Checker.Histories;

internal static class CallText
{
    private const int MaxValueCharacters = 64;

    /// <summary>Formats a call, such as <c>#12 (read 5 by process 3 at n1)</c>.</summary>
    public static string Of(in Call call)
    {
        var place = AtNode(call.Node);
        var outcome = call.IsOk ? "" : call.Outcome == OperationType.Fail ? ", failed" : ", outcome unknown";
        return $"#{call.Index} ({call.Function} {OfValue(call.Value)} by process {call.Process}{place}{outcome})";
    }

    public static string OfValue(OperationValue value) => Shorten(InFull(value));

    /// <summary>
    /// Formats a value without truncation, quoting strings that could be mistaken for a number, keyword or list.
    /// </summary>
    public static string InFull(OperationValue value) => PrintableText.Of(Quote(value, inList: false));

    /// <summary>Formats a model state as printable text.</summary>
    public static string OfState<TState>(TState state)
        where TState : notnull =>
        state is OperationValue value ? InFull(value) : PrintableText.Of(state.ToString() ?? "");

    /// <summary>Returns a suffix such as <c> at n1</c>, or an empty string if there is no node.</summary>
    public static string AtNode(string? node) => node is null ? "" : $" at {PrintableText.Of(node)}";

    public static string Shorten(string text) => text.Length <= MaxValueCharacters ? text : $"{text.AsSpan(0, MaxValueCharacters)}…";

    /// <summary>Shortens two texts to about <paramref name="length"/>, and keeps their first difference.</summary>
    public static (string One, string Other) ShortenBoth(string one, string other, int length = MaxValueCharacters)
    {
        var (common, context) = (one.AsSpan().CommonPrefixLength(other), length / 4);
        var skipped = common < length || one == other ? 0 : common - 2 * context;
        return (Cut(one), Cut(other));

        string Cut(string text)
        {
            text = skipped == 0 ? text : $"{text.AsSpan(0, context)}…{text.AsSpan(context + skipped)}";
            return text.Length <= length ? text : $"{text.AsSpan(0, length)}…";
        }
    }

    private static string Quote(OperationValue value, bool inList)
    {
        if (value.Count >= 0)
            return $"[{string.Join(' ', Enumerable.Range(0, value.Count).Select(i => Quote(value[i], inList: true)))}]";
        if (value.IsWord || value.Text is not { } text)
            return value.ToString();
        return inList && text.Contains(' ', StringComparison.Ordinal) ? $"\"{text}\"" : KeyText.OfText(text);
    }
}
