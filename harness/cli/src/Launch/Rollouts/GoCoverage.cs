using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>
/// Collects the coverage files of a Go <c>-cover</c> build into one folder for <c>go tool covdata</c>.
/// </summary>
internal static class GoCoverage
{
    private const int DigestLength = 12;
    private const int FooterLength = 16;

    private static ReadOnlySpan<byte> CounterMagic => "\0cwm"u8;

    /// <summary>The user's <c>GOCOVERDIR</c>, or else a folder of the store for this build.</summary>
    public static string FindTarget(string store, string? digest, bool isBase) =>
        !isBase && Environment.GetEnvironmentVariable(GoRuntime.CoverVariable) is { Length: > 0 } given
            ? given
            : Path.Combine(store, GoRuntime.CoverFolder, digest?.Split(':')[^1][..DigestLength] ?? "unknown");

    /// <summary>
    /// Moves a finished run's coverage files to the target folder. A failure does not affect the verdict.
    /// </summary>
    public static void Collect(RunFolder run, string target, TextWriter output)
    {
        var source = new DirectoryInfo(Path.Combine(run.Root, GoRuntime.CoverFolder));
        if (!source.Exists)
            return;
        try
        {
            var metadata = source.GetFiles("covmeta.*");
            var counters = Array.FindAll(source.GetFiles("covcounters.*"), HasFooter);
            foreach (var file in metadata.Concat(counters))
                file.MoveTo(Path.Combine(OutputFolder.Create(target), file.Name), overwrite: true);
            source.Delete(recursive: true);
            if (metadata.Length > 0)
            {
                output.WriteLine($"Go coverage: {counters.Length} counter files added to {target}; a node that is "
                    + "killed, or does not handle SIGTERM, writes none (see docs/regressions.md)");
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            output.WriteLine($"Go coverage stays in {source.FullName}: {e.Message}");
        }
    }

    /// <summary>
    /// Checks a counter file's footer, because one truncated file makes <c>covdata</c> reject the folder.
    /// </summary>
    private static bool HasFooter(FileInfo counters) =>
        counters.Length > FooterLength
        && File.ReadAllBytes(counters.FullName).AsSpan()[^FooterLength..].StartsWith(CounterMagic);
}
