using System.IO.Compression;

namespace Elastickv.Jepsen.Harness.Records.Store;

/// <summary>Gzips the history files of a run that passed.</summary>
internal static class HistoryCompression
{
    public const string Suffix = ".gz";

    /// <summary>Compresses the history and deletes the per-workload copies.</summary>
    public static void KeepOneCopy(RunFolder folder)
    {
        if (!File.Exists(folder.History))
            return;
        if (new FileInfo(folder.HistoryOf("any")).Directory is { Exists: true } parts)
            parts.Delete(recursive: true);
        Apply(folder);
    }

    /// <summary>Compresses the history and the per-workload copies.</summary>
    public static void Apply(RunFolder folder)
    {
        var parts = Path.GetDirectoryName(folder.HistoryOf("any"));
        string[] paths = [folder.History, .. Directory.Exists(parts) ? Directory.GetFiles(parts) : []];
        foreach (var path in paths.Where(path => !path.EndsWith(Suffix, StringComparison.Ordinal)))
        {
            AtomicFile.Write(path + Suffix, target =>
            {
                using var source = File.OpenRead(path);
                using var packed = new GZipStream(target, CompressionLevel.Optimal);
                source.CopyTo(packed);
            });
            File.Delete(path);
        }
    }
}
