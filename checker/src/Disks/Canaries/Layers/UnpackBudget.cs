using System.Collections.Concurrent;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>
/// How much of what is packed in files may be unpacked: one budget for each file, whatever the packings and however they stand in each other, because a small file can claim to hold
/// terabytes. Keeps what could not be unpacked. Shared by the workers.
/// </summary>
internal sealed class UnpackBudget(long bytesPerFile = UnpackBudget.BytesPerFile)
{
    /// <summary>Bytes that are unpacked for one file at most.</summary>
    public const long BytesPerFile = 1L << 30;

    private readonly ConcurrentDictionary<DiskFile, long> _spent = new(ReferenceEqualityComparer.Instance);
    private readonly ConcurrentDictionary<DiskFile, (Origin Origin, string Reason)> _left = new(ReferenceEqualityComparer.Instance);

    /// <summary>Files with something packed that was not searched to its end: where it begins, and why.</summary>
    public IEnumerable<(Origin Origin, string Reason)> Left => _left.Values;

    /// <summary>Whether nothing more may be unpacked; then that is noted.</summary>
    public bool IsSpent(Origin origin)
    {
        if (_spent.GetValueOrDefault(origin.File) < bytesPerFile)
            return false;
        Leave(origin, "exceeds the limit on decompressed data for one file");
        return true;
    }

    public void Spend(Origin origin, long bytes) => _spent.AddOrUpdate(origin.File, bytes, (_, spent) => spent + bytes);

    /// <summary>Notes that something packed was not searched; the first of a file is kept.</summary>
    public void Leave(Origin origin, string reason) => _left.TryAdd(origin.File, (origin, reason));

    /// <summary>The file from an offset on; null when it can only be read from its beginning.</summary>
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
