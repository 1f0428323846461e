using System.Collections.Concurrent;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>
/// Limits the decompressed bytes per file across all nested formats, to guard against decompression bombs, and records
/// skipped data. Thread-safe.
/// </summary>
internal sealed class UnpackBudget(long bytesPerFile = UnpackBudget.BytesPerFile)
{
    public const long BytesPerFile = 1L << 30;

    private readonly ConcurrentDictionary<DiskFile, long> _spent = new(ReferenceEqualityComparer.Instance);
    private readonly ConcurrentDictionary<DiskFile, (Origin Origin, string Reason)> _left = new(ReferenceEqualityComparer.Instance);

    /// <summary>
    /// The location and reason of the first compressed data in each file that was not fully searched.
    /// </summary>
    public IEnumerable<(Origin Origin, string Reason)> Skipped => _left.Values;

    /// <summary>
    /// Checks whether the file's decompression limit is reached, and if so records the data as skipped.
    /// </summary>
    public bool IsSpent(Origin origin)
    {
        if (_spent.GetValueOrDefault(origin.File) < bytesPerFile)
            return false;
        Leave(origin, "exceeds the limit on decompressed data for one file");
        return true;
    }

    public void Spend(Origin origin, long bytes) => _spent.AddOrUpdate(origin.File, bytes, (_, spent) => spent + bytes);

    /// <summary>Records that compressed data was not searched. Only the first record per file is kept.</summary>
    public void Leave(Origin origin, string reason) => _left.TryAdd(origin.File, (origin, reason));

    /// <summary>Opens a file at an offset. Returns null if it is not seekable.</summary>
    public static Stream? OpenAt(DiskFile file, long offset)
    {
        var stream = file.Open();
        if (stream.CanSeek)
        {
            stream.Position = offset;
            return stream;
        }

        stream.Dispose();
        return null;
    }
}
