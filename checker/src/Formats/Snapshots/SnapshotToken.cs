using System.Buffers.Binary;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Formats.Snapshots;

/// <summary>What a Raft snapshot (<c>snap/TERM-INDEX.snap</c>) says about the file of the store's part (spec §11.1): "EKVT" ‖ 01 ‖ BE8 index ‖ BE4 CRC-32C of that file.</summary>
/// <param name="Index">The Raft index.</param>
/// <param name="Checksum">That of the file.</param>
internal sealed record SnapshotToken(ulong Index, uint Checksum)
{
    private const int MaximumLength = 1 << 20;
    private const int IndexOffset = 5;
    private const int Size = 17;

    private static ReadOnlySpan<byte> Magic => "EKVT\u0001"u8;

    /// <summary>The token in a file; null if it is no Raft snapshot, is damaged, or holds none.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static SnapshotToken? Of(DiskFile file)
    {
        if (!file.Name.EndsWith(".snap", StringComparison.Ordinal) || file.Length > MaximumLength)
            return null;
        using var stream = file.Open();
        var bytes = new byte[file.Length];
        var read = bytes.AsSpan(0, stream.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false));
        var at = IsWhole(read) ? read.IndexOf(Magic) : -1;
        return at < 0 || read.Length < at + Size
            ? null
            : new SnapshotToken(BinaryPrimitives.ReadUInt64BigEndian(read[(at + IndexOffset)..]), BinaryPrimitives.ReadUInt32BigEndian(read[(at + IndexOffset + sizeof(ulong))..]));
    }

    /// <summary>The version of the token in a Raft snapshot if it is a later one than is read here, else null.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static byte? LaterVersion(DiskFile file)
    {
        using var opened = new RandomAccessFile(file);
        if (opened.Length > MaximumLength || !opened.TryRead(0, opened.Length, out var bytes) || !IsWhole(bytes))
            return null;
        var at = bytes.AsSpan().IndexOf(Magic[..^1]) + Magic.Length - 1;
        return at < bytes.Length && bytes[at] > Magic[^1] ? bytes[at] : null;
    }

    /// <summary>Whether a file is a Raft snapshot from its first byte to its last: a protobuf message of a CRC-32C and what it is the checksum of, in which a token stands.</summary>
    public static bool IsWhole(ReadOnlySpan<byte> file)
    {
        var cursor = new ByteCursor(file);
        return cursor.TryField(out var checksum) && cursor.TryField(out var content) && cursor.IsEmpty
            && checksum.Number == 1
            && content.Number == 2
            && checksum.Value == Crc32C.Update(0, content.Bytes)
            && content.Bytes.IndexOf(Magic[..^1]) >= 0;
    }
}
