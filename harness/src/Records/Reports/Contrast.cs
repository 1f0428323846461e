namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>What should have happened, and what did.</summary>
/// <param name="Expected">Null if the checker does not say.</param>
internal sealed record Contrast(string? Expected, string Actual)
{
    /// <summary>The names of the two clusters if the texts are their replies; null for sentences.</summary>
    public (string Expected, string Actual)? Sources { get; init; }

    /// <summary>Whether the change is accepted, so that the replies are labelled only with their sources.</summary>
    public bool IsAccepted { get; init; }

    /// <summary>What happened in full, if <see cref="Actual"/> is shortened. The page shows it on request.</summary>
    public string? Whole { get; init; }

    public IEnumerable<(string Label, string Text)> ListRows()
    {
        var (expected, actual) = Sources switch
        {
            { } names when IsAccepted => names,
            { } names => ($"expected ({names.Expected})", "actual"),
            null => ("expected", "actual"),
        };
        return Expected is null ? [(actual, Actual)] : [(expected, Expected), (actual, Actual)];
    }

    /// <summary>Finds the words of one reply that the other lacks, between their common start and end.</summary>
    public Range FindChange(string reply)
    {
        if (Sources is null || Expected is null)
            return ..0;
        var (start, rest) = (Expected.AsSpan().CommonPrefixLength(Actual), 0);
        while (start + rest < Math.Min(Expected.Length, Actual.Length) && Expected[^(rest + 1)] == Actual[^(rest + 1)])
            rest++;
        var end = reply.Length - rest;
        while (SplitsWord(start))
            start--;
        while (SplitsWord(end))
            end++;
        return start..end;

        bool SplitsWord(int at) => at > 0 && at < reply.Length && IsOfWord(reply[at - 1]) && IsOfWord(reply[at]);

        static bool IsOfWord(char letter) => char.IsLetterOrDigit(letter) || char.IsSurrogate(letter);
    }
}
