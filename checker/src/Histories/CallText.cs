using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>How a call is named in a sentence.</summary>
internal static class CallText
{
    private const int MaxValueCharacters = 64;

    /// <summary>For example <c>#12 (read 5 by process 3 at n1)</c>.</summary>
    public static string Of(in Call call)
    {
        var place = AtNode(call.Node);
        var outcome = call.IsOk ? "" : call.Outcome == OperationType.Fail ? ", failed" : ", outcome unknown";
        return $"#{call.Index} ({call.Function} {OfValue(call.Value)} by process {call.Process}{place}{outcome})";
    }

    public static string OfValue(OperationValue value) => Shorten(InFull(value));

    /// <summary>A whole value. A text that could be taken for a number, a keyword or a list is quoted.</summary>
    public static string InFull(OperationValue value) => PrintableText.Of(Quote(value, inList: false));

    /// <summary>The state of a model.</summary>
    public static string OfState<TState>(TState state)
        where TState : notnull =>
        state is OperationValue value ? InFull(value) : PrintableText.Of(state.ToString() ?? "");

    /// <summary>For example <c> at n1</c>; empty without a node.</summary>
    public static string AtNode(string? node) => node is null ? "" : $" at {PrintableText.Of(node)}";

    public static string Shorten(string text) => text.Length <= MaxValueCharacters ? text : $"{text.AsSpan(0, MaxValueCharacters)}…";

    private static string Quote(OperationValue value, bool inList)
    {
        if (value.Count >= 0)
            return $"[{string.Join(' ', Enumerable.Range(0, value.Count).Select(i => Quote(value[i], inList: true)))}]";
        if (value.IsWord || value.Text is not { } text)
            return value.ToString();
        return inList && text.Contains(' ', StringComparison.Ordinal) ? $"\"{text}\"" : KeyText.OfText(text);
    }
}
