using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters.Points;

namespace Elastickv.Jepsen.Cli.Jobs.Points;

/// <summary>
/// A diff of the node's source. Maps changes to instrumented statements and lists those that cannot be mapped.
/// </summary>
/// <param name="diff">The lines of a unified diff.</param>
internal sealed class SourceChange(IReadOnlyList<string> diff)
{
    /// <summary>The extensions of build inputs other than the node's source language.</summary>
    private static readonly string[] BuildInputs = [".mod", ".work", ".s", ".c", ".h", ".proto"];

    private readonly List<FileChange> _files = UnifiedDiff.Parse(diff);

    public IEnumerable<string> Paths => _files.Select(file => file.Path);

    /// <summary>The working directory relative to the repository root; probably the Go module's folder.</summary>
    private string Folder { get; init; } = "";

    /// <summary>Reads a diff file, or gets the changes since a git revision, including untracked Go files.</summary>
    /// <exception cref="BadInputException">The source is neither a file nor a revision.</exception>
    public static async Task<SourceChange> ReadAsync(string source, CancellationToken stop, string checkout = ".")
    {
        if (File.Exists(source))
            return new SourceChange(await File.ReadAllLinesAsync(source, stop));
        var lines = await AskGitAsync(
            "diff", "--no-color", "--no-ext-diff", "--no-textconv", "--no-relative", "--src-prefix=a/",
            "--dst-prefix=b/", "--submodule=diff", "--diff-filter=t", "--merge-base", "--end-of-options", source, "--");
        var place = await AskGitAsync("rev-parse", "--show-toplevel", "--show-prefix");
        var change = new SourceChange(lines) { Folder = place.ElementAtOrDefault(1) ?? "" };
        foreach (var path in await AskGitAsync("ls-files", "--others", "--exclude-standard", "--full-name", ":/*.go"))
        {
            var file = new FileInfo(Path.Combine(place[0], path));
            var isPlain = file is { Exists: true, LinkTarget: null };
            var text = isPlain ? await File.ReadAllLinesAsync(file.FullName, stop) : [];
            change._files.Add(FileChange.CreateNew(path, text));
        }

        return change;

        async Task<List<string>> AskGitAsync(params string[] arguments)
        {
            var git = new ExternalTool("git", checkout, "install it, or give --diff a file");
            var output = new List<string>();
            return await git.RunAsync(["-c", "core.quotePath=false", .. arguments], output.Add, stop) is { } failure
                ? throw new BadInputException($"--diff {source} is neither a file nor a revision that git can compare "
                    + $"with ({failure.Split('\n')[0]}): run the command in the node's checkout, with its history.")
                : output;
        }
    }

    /// <exception cref="BadInputException">The node's source does not match the diff.</exception>
    public ImmutableArray<Point> FindPoints(PointTable table)
    {
        var files = Match(table);
        var stale = files.SelectMany(one => one.Points.Where(point => Compare(one.File, point) < 0)).FirstOrDefault();
        if (stale is not null)
        {
            throw new BadInputException($"the node's table of points is stale, because {stale.Site.File}:"
                + $"{stale.Site.Line} differs from --diff: {PointProtocol.Remedy} again.");
        }

        var lines = files.SelectMany(one => new FileSyntax(one.Points).Place(one.File));
        return [.. lines.SelectMany(line => line.Points).Distinct().OrderBy(point => point.Id)];
    }

    /// <summary>Returns the changed, uninstrumented source files, excluding tests.</summary>
    public ImmutableArray<string> FindOtherFiles(PointTable table) =>
    [
        .. Match(table).Where(one => !one.Points.Any()).Select(one => one.File.Path)
            .Where(file => BuildInputs.Append(Path.GetExtension(table.Points[0].Site.File))
                .Contains(Path.GetExtension(file)))
            .Where(file => !file.EndsWith("_test.go", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal),
    ];

    /// <summary>
    /// Returns <c>path:lines</c> for changes outside functions in instrumented files, or just the path if the diff
    /// shows no lines.
    /// </summary>
    public IEnumerable<string> FindUnplaced(PointTable table)
    {
        foreach (var (file, points) in Match(table).Where(one => one.Points.Any()))
        {
            if (file.Shown.Count + file.Removed.Count == 0)
                yield return file.Path;
            var lines = new FileSyntax(points).Place(file).Where(one => one.Points is []).Select(one => one.Line);
            var all = new SortedSet<int>(lines);
            if (all.Count > 0)
                yield return $"{file.Path}:{string.Join(',', all.Where(line => !all.Contains(line - 1)))}";
        }
    }

    /// <summary>Compares a point's source line with the diff: 1 if equal, -1 if different, 0 if absent.</summary>
    private static int Compare(FileChange file, Point point) => !file.Shown.TryGetValue(point.Site.Line, out var text)
        ? 0
        : PointTable.HashLine(text) == point.LineHash ? 1 : -1;

    /// <summary>
    /// Pairs changed files with their instrumentation points. To make diff paths module-relative, tries stripping the
    /// current folder, then ever longer folder prefixes, until most source lines match.
    /// </summary>
    private List<(FileChange File, IEnumerable<Point> Points)> Match(PointTable table)
    {
        var byFile = table.Points.ToLookup(point => point.Site.File, StringComparer.Ordinal);
        var prefixes = Paths.SelectMany(path =>
            path.Index().Where(one => one.Item == '/').Select(one => path[..(one.Index + 1)]));
        return prefixes.OrderBy(prefix => prefix.Length).Prepend("").Prepend(Folder).Distinct(StringComparer.Ordinal)
            .Select(prefix => _files.ConvertAll(file => (File: file, Points: Find(file.Path, prefix))))
            .MaxBy(files => files.Sum(one => one.Points.Sum(point => Compare(one.File, point))) > 0)!;

        IEnumerable<Point> Find(string path, string prefix) =>
            path.StartsWith(prefix, StringComparison.Ordinal) ? byFile[path[prefix.Length..]] : [];
    }
}
