namespace Elastickv.Jepsen.Checker.Consistency.Specifications;

/// <summary>Orders texts by their UTF-8 bytes, as the services do. Ordinal order differs beyond U+FFFF.</summary>
internal sealed class Utf8Order : IComparer<string?>
{
    public static Utf8Order Instance { get; } = new();

    public int Compare(string? x, string? y)
    {
        var at = x.AsSpan().CommonPrefixLength(y);
        return Rank(x, at) - Rank(y, at);
    }

    private static int Rank(ReadOnlySpan<char> text, int at) =>
        at == text.Length ? -1 : text[at] + (char.IsSurrogate(text[at]) ? char.MaxValue : 0);
}
