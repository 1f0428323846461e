using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>A run's verdict and summary files from before a recheck.</summary>
internal sealed class PreviousResult(RunFolder folder, Verdict outcome, Dictionary<string, byte[]> files)
{
    /// <summary>Reads the stored result, or returns null if it is missing or malformed.</summary>
    public static PreviousResult? Read(RunFolder folder)
    {
        try
        {
            var files = new[] { folder.Verdict, folder.Summary }.Where(File.Exists)
                .ToDictionary(path => path, File.ReadAllBytes, StringComparer.Ordinal);
            return StoredOutcome.Read(folder) is { } stored ? new PreviousResult(folder, stored.Verdict, files) : null;
        }
        catch (Exception e) when (e is MalformedInputException or StoreException)
        {
            return null;
        }
    }

    /// <summary>If the verdict changed, saves the old files as <c>*.previous.*</c> and returns a notice.</summary>
    public IEnumerable<string> KeepIfChanged(Verdict now)
    {
        if (now == outcome)
            return [];
        foreach (var (path, content) in files)
            AtomicFile.Write(CopyOf(path), stream => stream.Write(content));
        var copies = files.Keys.Select(path => Path.GetRelativePath(folder.Root, CopyOf(path)));
        return [$"Changed:    the stored result was {VerdictName.Of(outcome)}; it is kept in {string.Join(" and ", copies)}"];
    }

    private static string CopyOf(string path) => Path.ChangeExtension(path, $"previous{Path.GetExtension(path)}");
}
