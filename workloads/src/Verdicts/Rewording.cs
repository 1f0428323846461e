using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Workloads.Verdicts;

/// <summary>Names a changed error by the words that differ, so that it is one change wherever it shows.</summary>
internal static class Rewording
{
    private static readonly char[] Punctuation = [' ', '{', '}', '[', ']', '(', ')', '"', '\'', '\\', ',', ':'];

    /// <summary>Returns the words between the common start and the common end of two texts.</summary>
    /// <param name="request">The request's text. Its words and all numbers vary with it, so they become stars.</param>
    public static string Describe(string old, string now, string request = "")
    {
        var echoed = Split(request).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var (before, after) = Trim(Split(old), Split(now));
        var (plainBefore, plainAfter) = (Array.ConvertAll(before, Mask), Array.ConvertAll(after, Mask));
        if (!plainBefore.SequenceEqual(plainAfter, StringComparer.Ordinal))
            return ApprovalLine.FormatWords(plainBefore, plainAfter);

        // Only a value or the punctuation has changed.
        if (before is [])
            (before, after) = Trim(old.Split(' '), now.Split(' '));
        return ApprovalLine.FormatWords(before, after);

        string Mask(string word) => IsValue(word, echoed) && !IsHttpStatus(word) ? "*" : word;
    }

    /// <summary>Returns an error without the words that vary with its request. It tells guards apart.</summary>
    public static string Generalize(string error, string request)
    {
        var echoed = Split(request).ToHashSet(StringComparer.OrdinalIgnoreCase);
        return string.Join(' ', Split(error).Where(word => !IsValue(word, echoed)));
    }

    /// <summary>Lists the word before each changed number. It is empty if the errors differ in more.</summary>
    public static List<string> ListChangedNumbers(string old, string now)
    {
        var (before, after) = (Split(old), Split(now));
        var places = Enumerable.Range(0, before.Length == after.Length ? before.Length : 0)
            .Where(at => before[at] != after[at]).ToList();
        return places.TrueForAll(at => at > 0 && IsNumber(before[at]) && IsNumber(after[at])
            && before[at].Split('=').SkipLast(1).SequenceEqual(after[at].Split('=').SkipLast(1)))
            ? places.ConvertAll(at => before[at].Split('=') is [var name, _] ? name : before[at - 1])
            : [];

        static bool IsNumber(string word) => char.IsAsciiDigit(word.Split('=')[^1].FirstOrDefault());
    }

    private static bool IsValue(string word, HashSet<string> echoed) => word.Any(char.IsDigit) || echoed.Contains(word);

    private static bool IsHttpStatus(string word) => word is ['4' or '5', >= '0' and <= '3', >= '0' and <= '9'];

    private static string[] Split(string text) => text.Split(Punctuation, StringSplitOptions.RemoveEmptyEntries);

    private static (string[] Old, string[] Now) Trim(string[] old, string[] now)
    {
        var (start, end) = (old.AsSpan().CommonPrefixLength(now), 0);
        while (start + end < Math.Min(old.Length, now.Length) && old[^(end + 1)] == now[^(end + 1)])
            end++;
        return (old[start..^end], now[start..^end]);
    }
}
