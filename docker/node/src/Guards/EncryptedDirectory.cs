using Elastickv.Node.Codecs;
using Elastickv.Node.Encryption;
using Elastickv.Node.Raft;
using Elastickv.Node.Snapshots;
using Elastickv.Node.StateMachine.Entries;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Node.Storage.Rows;
using Elastickv.Node.Wal;

namespace Elastickv.Node.Guards;

/// <summary>
/// Detects from a data directory, read-only, that encryption was bootstrapped (H-09). Looks for encryption entries in
/// the log, and a cutover or registry rows in the newest snapshot.
/// </summary>
public static class EncryptedDirectory
{
    /// <exception cref="EncryptionException"><see cref="EncryptionError.EncryptedDataWithoutFlag"/>.</exception>
    public static void RequireNone(string dataDirectory)
    {
        if (Evidence(dataDirectory) is { } found)
            throw new EncryptionException(EncryptionError.EncryptedDataWithoutFlag, found);
    }

    /// <summary>Describes the first sign of encryption in the directory, or returns null.</summary>
    public static string? Evidence(string dataDirectory) =>
        SnapshotEvidence(Path.Combine(dataDirectory, DataNames.Snapshots))
        ?? LogEvidence(Path.Combine(dataDirectory, DataNames.Log));

    private static string? SnapshotEvidence(string directory)
    {
        var newest = FsmSnapshot.List(directory).Max(StringComparer.Ordinal);
        if (newest is null)
            return null;
        var snapshot = FsmSnapshotReader.Open(newest);
        if (snapshot.Header.RaftEnvelopeCutover != 0)
            return $"{Path.GetFileName(newest)} has raft cutover {snapshot.Header.RaftEnvelopeCutover}";
        var visitor = new WriterFinder();
        FsmSnapshotReader.Scan(snapshot, ref visitor);
        return visitor.Found ? $"{Path.GetFileName(newest)} holds writer registry rows" : null;
    }

    private static string? LogEvidence(string directory)
    {
        if (!WalReader.Exists(directory))
            return null;
        foreach (var entry in WalReader.Read(directory).Entries)
        {
            if (entry.Type == EntryType.Normal && entry.Data.Length > ProposalFraming.HeaderSize && OpcodeRange.IsEncryption((Opcode)entry.Data.Span[ProposalFraming.HeaderSize]))
                return $"log entry {entry.Index} has encryption opcode 0x{entry.Data.Span[ProposalFraming.HeaderSize]:x2}";
        }

        return null;
    }

    private struct WriterFinder : IRowVisitor
    {
        public bool Found { get; private set; }

        // Rows come in key order: past the registry's place there is none.
        public bool Visit(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value)
        {
            Found = key.StartsWith(WriterRow.Prefix);
            return !Found && key.SequenceCompareTo(WriterRow.Prefix) < 0;
        }
    }
}
