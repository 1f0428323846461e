using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Cli.Terminal;

/// <summary>Formats text tables with aligned columns; numbers are right-aligned.</summary>
internal static class ColumnText
{
    private const string Gap = "  ";

    /// <summary>
    /// Formats a table whose last column is prose, moving that column below each row if the terminal is too narrow.
    /// </summary>
    public static IEnumerable<string> Fit(string[] head, IEnumerable<string[]> rows)
    {
        const string Indent = "    ";
        var all = rows.ToList();
        if (TextLayout.TerminalWidth is not { } width || Lines(head, all).All(line => line.Length <= width))
            return Lines(head, all);
        return Lines(head[..^1], all.Select(row => row[..^1])).Zip(all.Prepend(head)).SelectMany(pair =>
            TextLayout.Break(pair.Second[^1], width - Indent.Length)
                .Where(part => part.Length > 0).Select(part => Indent + part).Prepend(pair.First));
    }

    /// <param name="head">The headings. A leading space right-aligns the column.</param>
    public static IEnumerable<string> Lines(string[] head, IEnumerable<string[]> rows)
    {
        string[][] all = [[.. head.Select(name => name.TrimStart())], .. rows];
        var widths = head.Select((_, column) => all.Max(row => row[column].Length)).ToArray();
        return all.Select(row => string.Join(Gap, row.Select((entry, column) => head[column].StartsWith(' ') ? entry.PadLeft(widths[column]) : entry.PadRight(widths[column]))).TrimEnd());
    }
}
