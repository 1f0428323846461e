using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters.Features;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Workloads.Reproductions;

namespace Elastickv.Jepsen.Cli.Launch.KnownIssues;

/// <summary>Wraps standalone reproduction files as known-issue entries, with their paths as ids.</summary>
internal static class PlainReproductions
{
    public static KnownIssue Create(string path) => new(path, "") { Reproduction = new() { Run = path } };

    public static bool Includes(KnownIssue issue) => issue.Id == issue.ReproducedBy && IsName(issue.Id);

    /// <summary>Checks whether a word names a request file, or a feature, whose lives are shipped.</summary>
    public static bool IsName(string word) => RequestFile.IsPath(word) || Feature.All.Any(one => one.Name == word);

    public static Feature? FindFeature(KnownIssue issue) =>
        Includes(issue) ? Feature.All.FirstOrDefault(one => one.Name == issue.Id) : null;

    /// <param name="choice">The known issues, whose lists and reproductions may be in the folder too.</param>
    /// <exception cref="BadInputException">The folder is unreadable, or has a file that would not be run.</exception>
    public static ImmutableArray<KnownIssue> List(string folder, KnownIssueChoice choice)
    {
        try
        {
            var files = Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories)
                .Where(path => !Path.GetFileName(path).StartsWith('.'))
                .Order(StringComparer.Ordinal)
                .ToLookup(RequestFile.IsPath);
            var listed =
                from list in choice.Sources
                from name in choice.Listed.Select(issue => issue.ReproducedBy).OfType<string>()
                    .Prepend(Path.GetFileName(list))
                select Path.Combine(Path.GetDirectoryName(list) ?? "", name);
            var unused = files[false].Where(path => !IsNote(Path.GetRelativePath(folder, path)))
                .ExceptBy(listed, Path.GetFullPath, StringComparer.Ordinal);
            return unused.FirstOrDefault() is { } other
                ? throw new BadInputException($"{other} would not be run, since --reproductions takes only request "
                    + "files (*.txt): rename or move it. A scenario belongs in the project's \"scenarios\".")
                : [.. files[true].Select(Shorten).Order(StringComparer.Ordinal).Select(Create)];
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new BadInputException(
                $"--reproductions {folder} is not a readable folder: create it, or correct its name.", failure);
        }
    }

    /// <summary>Whether a file is documentation, an editor's backup, or in a hidden folder.</summary>
    private static bool IsNote(string path) => path.EndsWith('~')
        || Path.GetExtension(path).ToUpperInvariant() is ".MD"
        || Path.GetFileName(path) is "README"
        || path.Split('/').Any(part => part.StartsWith('.'));

    private static string Shorten(string path) =>
        Path.GetRelativePath(".", path) is [not ('.' or '-'), ..] relative ? relative : Path.GetFullPath(path);
}
