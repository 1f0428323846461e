using System.IO.Compression;

namespace Elastickv.Jepsen.Harness.Records.Store;

/// <summary>Shrinks the history of a dense run that passed, which is most of what it stored.</summary>
internal static class HistoryCompression
{
    public const string Suffix = ".gz";

    /// <summary>Compresses the history, and removes its copies by workload, which <c>judge</c> writes again.</summary>
    public static void Apply(RunFolder folder)
    {
        var path = folder.History;
        if (path.EndsWith(Suffix, StringComparison.Ordinal))
            return;
        AtomicFile.Write(path + Suffix, target =>
        {
            using var source = File.OpenRead(path);
            using var packed = new GZipStream(target, CompressionLevel.Optimal);
            source.CopyTo(packed);
        });
        File.Delete(path);
        if (Path.GetDirectoryName(folder.HistoryOf("any")) is { } parts && Directory.Exists(parts))
            Directory.Delete(parts, recursive: true);
    }
}
