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
    private const int MaximumLength = 1 << 20;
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

    /// <summary>
    /// Returns the token version in a Raft snapshot if it is newer than the supported one; otherwise null.
    /// </summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static byte? LaterVersion(DiskFile file)
    {
        using var opened = new RandomAccessFile(file);
        if (opened.Length > MaximumLength || !opened.TryRead(0, opened.Length, out var bytes) || !IsWhole(bytes))
            return null;
        var at = bytes.AsSpan().IndexOf(Magics.SnapshotToken[..^1]) + Magics.SnapshotToken.Length - 1;
        return at < bytes.Length && bytes[at] > Magics.SnapshotToken[^1] ? bytes[at] : null;
    }

    /// <summary>
    /// Checks whether the bytes are exactly one Raft snapshot message, with a valid CRC-32C and a token.
    /// </summary>
    public static bool IsWhole(ReadOnlySpan<byte> file)
    {
        var cursor = new ByteCursor(file);
        return cursor.TryField(out var checksum) && cursor.TryField(out var content) && cursor.IsEmpty
            && checksum.Number == 1
            && content.Number == 2
            && checksum.Value == Crc32C.Update(0, content.Bytes)
            && content.Bytes.IndexOf(Magics.SnapshotToken[..^1]) >= 0;
    }
}
