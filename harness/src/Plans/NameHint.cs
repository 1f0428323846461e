namespace Elastickv.Jepsen.Harness.Plans;

/// <summary>Finds the name that a user has misspelt.</summary>
internal static class NameHint
{
    /// <summary>Returns "did you mean NAME?", or null if no known name is within two typing errors.</summary>
    public static string? Suggest(string? name, IEnumerable<string> known) => Suggest(name, known, 2);

    internal static string? Suggest(string? name, IEnumerable<string> known, int maxEdits)
    {
        var typed = name ?? "";
        var allowed = Math.Min(maxEdits, typed.Length / 3);
        var hints =
            from candidate in known
            where Math.Abs(candidate.Length - typed.Length) <= allowed
            let edits = CountEdits(typed.ToUpperInvariant(), candidate.ToUpperInvariant())
            where edits <= allowed
            orderby edits
            select $"did you mean {candidate}?";
        return hints.FirstOrDefault();
    }

    /// <summary>
    /// Returns the Levenshtein distance, or 1 if the strings differ only by one adjacent transposition.
    /// </summary>
    internal static int CountEdits(string typed, string name)
    {
        var same = typed.AsSpan().CommonPrefixLength(name);
        if (typed[same..] is [var first, var second, .. var rest] && name[same..] == $"{second}{first}{rest}")
            return 1;
        var row = Enumerable.Range(0, name.Length + 1).ToArray();
        foreach (var letter in typed)
        {
            var diagonal = row[0]++;
            for (var i = 1; i < row.Length; i++)
            {
                var replaced = diagonal + (letter == name[i - 1] ? 0 : 1);
                (diagonal, row[i]) = (row[i], Math.Min(replaced, Math.Min(row[i], row[i - 1]) + 1));
            }
        }

        return row[^1];
    }
}
