using System.Buffers;
using System.Globalization;
using Elastickv.Node.Codecs;
using Elastickv.Node.Files;
using Elastickv.Node.Raft;
using Elastickv.Node.Wal;

namespace Elastickv.Node.Snapshots;

/// <summary>
/// A <c>.snap</c> file as etcd writes it: snappb.Snapshot <c>{1: crc, 2: data}</c>, where data is raftpb.Snapshot
/// <c>{1: token, 2: {1: conf_state, 2: index, 3: term}}</c> and crc its CRC-32C. Name: <c>term-index.snap</c>.
/// </summary>
public sealed record SnapFile(SnapshotMetadata Metadata, SnapToken Token)
{
    private const string Extension = ".snap";

    public static string FileName(ulong term, ulong index) => string.Create(CultureInfo.InvariantCulture, $"{term:x16}-{index:x16}{Extension}");

    /// <summary>Durably writes the <c>.snap</c> record. Its <c>.fsm</c> file must already be durable.</summary>
    public void Write(string directory, IFileOperations? files = null) =>
        AtomicFile.Replace(files ?? FileOperations.Instance, Path.Combine(directory, FileName(Metadata.Term, Metadata.Index)), Encode());

    /// <summary>Reads a directory's <c>.snap</c> files, newest first, skipping corrupt ones.</summary>
    public static IReadOnlyList<SnapFile> List(string directory)
    {
        if (!Directory.Exists(directory))
            return [];
        return [.. Directory.EnumerateFiles(directory, "*" + Extension).Select(TryRead).OfType<SnapFile>()
            .OrderByDescending(file => file.Metadata.Index).ThenByDescending(file => file.Metadata.Term)];
    }

    public byte[] Encode()
    {
        var metadata = new ArrayBufferWriter<byte>();
        var metadataWriter = new ProtoWriter(metadata);
        metadataWriter.Bytes(1, RaftProto.Encode(Metadata.ConfState, withAutoLeave: true));
        metadataWriter.Varint(2, Metadata.Index);
        metadataWriter.Varint(3, Metadata.Term);
        var snapshot = new ArrayBufferWriter<byte>();
        var snapshotWriter = new ProtoWriter(snapshot);
        snapshotWriter.Bytes(1, Token.Encode());
        snapshotWriter.Bytes(2, metadata.WrittenSpan);
        var file = new ArrayBufferWriter<byte>();
        var fileWriter = new ProtoWriter(file);
        fileWriter.Varint(1, Castagnoli.Compute(snapshot.WrittenSpan));
        fileWriter.Bytes(2, snapshot.WrittenSpan);
        return file.WrittenSpan.ToArray();
    }

    /// <exception cref="SnapshotException"><see cref="SnapshotError.Malformed"/>, <see cref="SnapshotError.FileCrc"/> or <see cref="SnapshotError.TokenInvalid"/>.</exception>
    public static SnapFile Decode(ReadOnlySpan<byte> bytes)
    {
        try
        {
            var file = new ProtoReader(bytes);
            if (file[1].Number != Castagnoli.Compute(file[2].Content))
                throw new SnapshotException(SnapshotError.FileCrc, "snap file is damaged");
            var snapshot = new ProtoReader(file[2].Content);
            var metadata = new ProtoReader(snapshot[2].Content);
            var members = RaftProto.ReadConfState(metadata[1].Content);
            return new(new(metadata[2].Number, metadata[3].Number, members), SnapToken.Decode(snapshot[1].Content));
        }
        catch (InvalidDataException error)
        {
            throw new SnapshotException(SnapshotError.Malformed, error.Message);
        }
    }

    private static SnapFile? TryRead(string path)
    {
        try
        {
            return Decode(File.ReadAllBytes(path));
        }
        catch (SnapshotException)
        {
            return null;
        }
    }
}
