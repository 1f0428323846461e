using System.Security.Cryptography;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Pebble;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Formats.Snapshots;

/// <summary>
/// Reads the "EKVSSTI1" snapshot body: a <see cref="TableManifest"/> with SHA-256 digests, followed by whole SSTables
/// in key order.
/// </summary>
internal sealed class TablesPart(DiskFile file) : SnapshotPart
{
    public override IEnumerable<StoredRow> Rows(SnapshotCursor cursor)
    {
        if (TableManifest.Read(cursor, out var error) is not { } manifest)
        {
            Damage = error;
            yield break;
        }

        LastCommitTimestamp = manifest.LastCommitTimestamp;
        foreach (var (name, size, digest) in manifest.Tables)
        {
            var start = cursor.Position;
            if (!IsWhole(cursor, size, digest))
            {
                Damage ??= $"its table {name} at offset {start} does not match the manifest";
                break;
            }

            using var table = new TableFile(Window(file, name, start, size));
            foreach (var operation in table.Operations().Where(operation => operation.IsSet))
                yield return new StoredRow(operation.Key, operation.Value, start + operation.Offset);
            if (table.Damage is [var (offset, reason), ..])
                Damage ??= $"its table {name} cannot be read at offset {start + offset}: {reason}";
        }

        if (Damage is null && cursor.Remaining > 0)
            Damage = $"there is extra data after its last table, at offset {cursor.Position}";
    }

    /// <summary>Returns the SSTables embedded in a snapshot file, with their byte offsets.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static IEnumerable<(long Start, DiskFile Table)> Of(DiskFile file, bool includeTruncated = false)
    {
        using var cursor = new SnapshotCursor(file);
        if (SnapshotFile.Begin(cursor, out _, out var magic) is not null || !magic.AsSpan().SequenceEqual(Magics.Tables)
            || TableManifest.Read(cursor, out _) is not { } manifest)
            yield break;
        var start = cursor.Position;
        foreach (var (name, size, _) in manifest.Tables)
        {
            if (size > file.Length - start)
            {
                if (includeTruncated)
                    yield return (start, Window(file, name, start, file.Length - start));
                yield break;
            }

            yield return (start, Window(file, name, start, size));
            start += size;
        }
    }

    private static bool IsWhole(SnapshotCursor cursor, long size, ReadOnlySpan<byte> digest)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        return cursor.TrySkip(size, hash.AppendData) && hash.GetHashAndReset().AsSpan().SequenceEqual(digest);
    }

    private static DiskFile Window(DiskFile file, string name, long start, long size) => new($"{file.Path}/{name}", size, () => new WindowStream(file.Open(), start, size));
}
