using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters.Points;

namespace Elastickv.Jepsen.Cli.Points;

/// <summary>The new side of a unified diff.</summary>
internal sealed partial class SourceChange
{
    private readonly HashSet<(string File, int Line)> _changed = [];

    /// <summary>The text of the added lines and of their context.</summary>
    private readonly Dictionary<(string File, int Line), string> _shown = [];

    /// <exception cref="BadInputException">The lines are not a diff.</exception>
    public SourceChange(IReadOnlyList<string> diff)
    {
        string? file = null;
        for (var at = 0; at < diff.Count; at++)
        {
            if (NewFile.Match(diff[at]) is { Success: true } header)
                file = header.Groups["path"].Value;
            else if (file is not null && Hunk.Match(diff[at]) is { Success: true } hunk)
                at = ReadHunk(diff, at, file, hunk);
        }

        // A diff of renames or modes alone has no hunk.
        if (file is null && diff.Any(line => line.Length > 0)
            && !diff.Any(line => line.StartsWith("diff ", StringComparison.Ordinal)))
            throw new BadInputException("--diff names a file that is not a unified diff: write it with git diff.");
    }

    [GeneratedRegex("""^\+\+\+ "?(b/)?(?<path>[^\t"]+)""", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex NewFile { get; }

    [GeneratedRegex(
        @"^@@ -[0-9]+(,(?<old>[0-9]{1,9}))? \+(?<first>[0-9]{1,9})(,(?<new>[0-9]{1,9}))? @@",
        RegexOptions.ExplicitCapture,
        60_000)]
    private static partial Regex Hunk { get; }

    /// <summary>Reads a file, or else asks git for the changes of the current folder since a revision.</summary>
    /// <exception cref="BadInputException">It is neither.</exception>
    public static async Task<SourceChange> ReadAsync(string source, CancellationToken stop)
    {
        if (File.Exists(source))
            return new SourceChange(await File.ReadAllLinesAsync(source, stop));
        var lines = new List<string>();
        string[] arguments =
        [
            "-c", "core.quotePath=false", "diff", "--no-color", "--no-ext-diff", "--no-prefix", "--dst-prefix=b/",
            "--relative", "--merge-base", "--end-of-options", source, "--",
        ];
        var git = new ExternalTool("git", ".", "install it, or give --diff a file");
        return await git.RunAsync(arguments, lines.Add, stop) is { } failure
            ? throw new BadInputException($"--diff {source} is neither a file nor a revision that git can compare with "
                + $"({failure.Split('\n')[0]}): run the command in the node's checkout, with its history.")
            : new SourceChange(lines);
    }

    /// <summary>The statements on the changed lines.</summary>
    /// <exception cref="BadInputException">The node was built from other source than the diff leads to.</exception>
    public ImmutableArray<Point> FindPoints(PointTable table)
    {
        var stale = table.Points.FirstOrDefault(point =>
            _shown.TryGetValue((point.Site.File, point.Site.Line), out var text)
            && PointTable.HashLine(text) != point.LineHash);
        if (stale is not null)
        {
            throw new BadInputException($"the node's table of points is stale, because {stale.Site.File}:"
                + $"{stale.Site.Line} differs from --diff: {PointProtocol.Remedy} again.");
        }

        return table.Points.RemoveAll(point => !Enumerable.Range(point.Site.Line, point.LastLine - point.Site.Line + 1)
            .Any(line => _changed.Contains((point.Site.File, line))));
    }

    /// <summary>The changed files in the node's language that have no points, without tests.</summary>
    public ImmutableArray<string> FindOtherFiles(PointTable table) =>
    [
        .. _changed.Select(line => line.File)
            .Where(file => Path.GetExtension(file) == Path.GetExtension(table.Points[0].Site.File))
            .Where(file => !file.EndsWith("_test.go", StringComparison.Ordinal))
            .Except(table.Points.Select(point => point.Site.File), StringComparer.Ordinal)
            .Order(StringComparer.Ordinal),
    ];

    /// <summary>Returns the index of its last line. A deletion counts as a change of the line after it.</summary>
    private int ReadHunk(IReadOnlyList<string> diff, int at, string file, Match hunk)
    {
        var (oldLeft, newLeft) = (Number("old"), Number("new"));
        var line = Number("first") + (newLeft == 0 ? 1 : 0);
        while (oldLeft + newLeft > 0 && at + 1 < diff.Count)
        {
            var (mark, text) = diff[++at] is [var first, .. var rest] ? (first, rest) : (' ', "");
            if (mark is '+' or '-')
                _changed.Add((file, line));
            if (mark is '-' or ' ')
                oldLeft--;
            if (mark is '+' or ' ')
            {
                _shown[(file, line++)] = text;
                newLeft--;
            }
        }

        return at;

        int Number(string name) =>
            hunk.Groups[name] is { Success: true } found ? int.Parse(found.ValueSpan, CultureInfo.InvariantCulture) : 1;
    }
}
