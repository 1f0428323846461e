using Elastickv.Node.Encryption;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.StateMachine.Writers;

/// <summary>
/// The replicated record of each node's nonce epoch per data key (spec §5). Its rows are part of the store and its
/// snapshots.
/// </summary>
public static class WriterRegistry
{
    /// <summary>The row of one writer, or null.</summary>
    /// <exception cref="EncryptionException">The row is malformed.</exception>
    public static WriterRow? Find(IRowReader rows, uint dekId, ushort nodeId16)
    {
        var key = WriterRow.Key(dekId, nodeId16);
        return rows.Get(key) is { } value ? WriterRow.Decode(key, value) : null;
    }

    /// <summary>All rows, by data key and then 16-bit id.</summary>
    public static IReadOnlyList<WriterRow> All(IRowReader rows) => ReadPrefix(rows, WriterRow.Prefix);

    /// <summary>All rows of one data key, by 16-bit id.</summary>
    public static IReadOnlyList<WriterRow> OfDek(IRowReader rows, uint dekId) => ReadPrefix(rows, WriterRow.DekPrefix(dekId));

    /// <summary>Classifies a registration against the registry, without applying it.</summary>
    public static RegistrationCase Judge(IRowReader rows, Registration registration) =>
        Judge(Find(rows, registration.DekId, registration.NodeId16), registration);

    /// <summary>Inserts or advances the writer's registry row.</summary>
    /// <exception cref="EncryptionException">
    /// <see cref="EncryptionError.EncryptionApply"/>, caused by <see cref="EncryptionError.LocalEpochRollback"/> or
    /// <see cref="EncryptionError.WriterUint16Collision"/>. Nothing was written; applying must halt.
    /// </exception>
    public static RegistrationCase Apply(RowBatch batch, Registration registration)
    {
        var row = Find(batch, registration.DekId, registration.NodeId16);
        var verdict = Judge(row, registration);
        switch (verdict)
        {
            case RegistrationCase.Insert:
                Write(batch, new WriterRow(registration.DekId, registration.FullNodeId, registration.LocalEpoch, registration.LocalEpoch));
                break;
            case RegistrationCase.Advance:
                Write(batch, row! with { LastSeenEpoch = registration.LocalEpoch });
                break;
            case RegistrationCase.Rollback:
                throw Rollback(registration, row!.LastSeenEpoch);
            case RegistrationCase.Collision:
                throw Halt(
                    EncryptionError.WriterUint16Collision,
                    $"{registration}, row of 0x{row!.FullNodeId:x16}",
                    new ErrorFacts.Collision(row.DekId, row.FullNodeId, registration.FullNodeId));
            case RegistrationCase.Unchanged:
                break;
        }

        return verdict;
    }

    /// <summary>Removes all rows of a data key, when it is retired.</summary>
    public static void DropDek(RowBatch batch, uint dekId)
    {
        foreach (var row in OfDek(batch, dekId))
            batch.Delete(WriterRow.Key(row.DekId, (ushort)row.FullNodeId));
    }

    /// <summary>Creates the halt exception for an epoch below the registered one.</summary>
    private static EncryptionException Rollback(Registration registration, ushort lastSeen) => Halt(
        EncryptionError.LocalEpochRollback,
        $"{registration}, last seen {lastSeen}",
        new ErrorFacts.StaleEpoch(registration.FullNodeId, registration.DekId, registration.LocalEpoch, lastSeen));

    private static RegistrationCase Judge(WriterRow? row, Registration registration)
    {
        if (row is null)
            return RegistrationCase.Insert;
        if (row.FullNodeId != registration.FullNodeId)
            return RegistrationCase.Collision;
        return registration.LocalEpoch.CompareTo(row.LastSeenEpoch) switch
        {
            > 0 => RegistrationCase.Advance,
            0 => RegistrationCase.Unchanged,
            _ => RegistrationCase.Rollback,
        };
    }

    private static void Write(RowBatch batch, WriterRow row) =>
        batch.Put(WriterRow.Key(row.DekId, (ushort)row.FullNodeId), row.EncodeValue());

    private static EncryptionException Halt(EncryptionError error, string detail, ErrorFacts? facts = null) =>
        new(EncryptionError.EncryptionApply, cause: new EncryptionException(error, detail) { Facts = facts });

    private static List<WriterRow> ReadPrefix(IRowReader rows, ReadOnlySpan<byte> prefix)
    {
        var visitor = new Collector([]);
        rows.ScanPrefix(prefix, ref visitor);
        return visitor.Rows;
    }

    private readonly record struct Collector(List<WriterRow> Rows) : IRowVisitor
    {
        public bool Visit(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value)
        {
            Rows.Add(WriterRow.Decode(key, value));
            return true;
        }
    }
}
