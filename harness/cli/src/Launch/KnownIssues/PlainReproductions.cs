using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Workloads.Reproductions;

namespace Elastickv.Jepsen.Cli.Launch.KnownIssues;

/// <summary>Wraps standalone reproduction files as known-issue entries, with their paths as ids.</summary>
internal static class PlainReproductions
{
    public static KnownIssue Create(string path) => new(path, "") { Reproduction = new() { Run = path } };

    public static bool Includes(KnownIssue issue) => issue.Id == issue.ReproducedBy && RequestFile.IsPath(issue.Id);

    /// <exception cref="BadInputException">The folder cannot be read.</exception>
    public static ImmutableArray<KnownIssue> List(string folder)
    {
        try
        {
            var paths = Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories)
                .Where(path => RequestFile.IsPath(path) && !Path.GetFileName(path).StartsWith('.'));
            return [.. paths.Select(Shorten).Order(StringComparer.Ordinal).Select(Create)];
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new BadInputException(
                $"--reproductions {folder} is not a readable folder: create it, or correct its name.", failure);
        }
    }

    private static string Shorten(string path) =>
        Path.GetRelativePath(".", path) is [not ('.' or '-'), ..] relative ? relative : Path.GetFullPath(path);
}
