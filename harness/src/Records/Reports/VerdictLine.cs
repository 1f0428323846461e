namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>Formats the line with which a command ends, in at most 120 characters.</summary>
internal static class VerdictLine
{
    private const int MaxHeading = 50;

    /// <summary>
    /// Formats the verdict and its clauses. The first is the cause, which loses its middle if it is too long. The
    /// others follow whole, up to the first that does not fit.
    /// </summary>
    /// <param name="ending">A short text that always stays, such as a seed.</param>
    public static string Format(string heading, IEnumerable<string> clauses, string ending = ".")
    {
        var (start, all) = ($"{TextLayout.Clip(heading, MaxHeading)}: ", clauses.ToList());
        var room = TextLayout.Width - start.Length - ending.Length;
        var text = TextLayout.Clip(all[0], room);
        foreach (var clause in all.Skip(1).Select(one => $"; {Flatten(one)}"))
        {
            if (text.Length + clause.Length > room)
                break;
            text += clause;
        }

        return start + text + ending;
    }

    /// <summary>Formats a cause that no earlier line has. If it is too long, it first gets lines of its own.</summary>
    public static List<string> List(string heading, string cause, string ending = ".")
    {
        var (whole, last) = (Flatten(cause), Format(heading, [cause], ending));
        return last.Contains(whole, StringComparison.Ordinal) ? [last] : [.. TextLayout.Fit($"In full: {whole}"), last];
    }

    private static string Flatten(string text) => TextLayout.Clip(text, int.MaxValue);
}
