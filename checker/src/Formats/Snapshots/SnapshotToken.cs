using System.Buffers.Binary;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Formats.Snapshots;

/// <summary>
/// The reference from a Raft snapshot (<c>snap/TERM-INDEX.snap</c>) to its FSM snapshot file (spec §11.1): "EKVT" ‖ 01
/// ‖ BE8 index ‖ BE4 CRC-32C of that file.
/// </summary>
internal sealed record SnapshotToken(ulong Index, uint Checksum)
{
    public const int MaximumLength = 1 << 20;
    private const int IndexOffset = 5;
    private const int Size = 17;

    /// <summary>The token in a file; null if it is no Raft snapshot, is damaged, or holds none.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static SnapshotToken? Of(DiskFile file)
    {
        if (!file.Name.EndsWith(DataPaths.TokenExtension, StringComparison.Ordinal) || file.Length > MaximumLength)
            return null;
        using var stream = file.Open();
        var bytes = new byte[file.Length];
        var read = bytes.AsSpan(0, stream.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false));
        var at = IsWhole(read) ? read.IndexOf(Magics.SnapshotToken) : -1;
        return at < 0 || read.Length < at + Size
            ? null
            : new SnapshotToken(BinaryPrimitives.ReadUInt64BigEndian(read[(at + IndexOffset)..]), BinaryPrimitives.ReadUInt32BigEndian(read[(at + IndexOffset + sizeof(ulong))..]));
    }

    /// <summary>Checks whether the bytes are exactly one of etcd's snapshot messages, with a valid CRC-32C.</summary>
    public static bool IsWhole(ReadOnlySpan<byte> file)
    {
        var cursor = new ByteCursor(file);
        return cursor.TryField(out var checksum) && cursor.TryField(out var content) && cursor.IsEmpty
            && checksum.Number == 1
            && content.Number == 2
            && checksum.Value == Crc32C.Update(0, content.Bytes);
    }
}
