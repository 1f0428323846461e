using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>Evaluates <see cref="StopProof"/> conditions against a stopped node's captured files.</summary>
internal static class StopProofs
{
    /// <summary>
    /// Checks whether a stopped node meets a condition. Returns null if the necessary files are missing or unreadable.
    /// </summary>
    public static bool? Check(StopProof proof, StoppedNode node) => proof switch
    {
        // These conditions last, so a node that then runs on the same files did not have them.
        StopProof.KeyEntryReplayed => node.Recovery is null ? ReplaysKeyEntry(node) : false,
        StopProof.NoRegistryRow => node.Recovery is null ? LacksRegistryRow(node) : false,
        StopProof.EmptyLog => node.Recovery is null ? HasEmptyLog(node) : false,
        StopProof.StoreMovedAside => node.Recovery is null ? HasStoreAside(node) : false,
        StopProof.StartsAgain =>
            node.UntilRepair.Exists(entry => entry.Data is NodeStarted { Result: StartResult.Ready }),
        StopProof.ConflictingKeys => HasConflictingKeys(node),
        _ => true,
    };

    public static string Describe(StopProof proof) => proof switch
    {
        StopProof.KeyEntryReplayed => "it had to replay a key change or registration",
        StopProof.NoRegistryRow => "it lacked its row in the writer registry",
        StopProof.EmptyLog => "its log was empty",
        StopProof.StoreMovedAside => "its store was moved aside",
        StopProof.StartsAgain => "it started again on the same files",
        _ => "its log has two keys with one id",
    };

    private static bool? ReplaysKeyEntry(StoppedNode node)
    {
        if (node.FindDisk(node.Groups.DefaultRun) is not { } disk || ReadStore(disk) is not { } rows)
            return null;
        var meta = new StoreMeta();
        foreach (var row in rows.Where(row => row.Kind == RowKind.Meta))
            meta.Take(row);
        using var keys = new DiskKeys(node.Groups.DefaultRun);
        var (writes, lastKeyEntry) = (new List<ulong> { 0 }, 0UL);
        var log = DiskWalk.Entries(disk, new AuditNotes(), entry =>
        {
            if (OpenedEntries.EncryptionOf(entry, keys) is not null)
                lastKeyEntry = Math.Max(lastKeyEntry, entry.Index);
            else if (OpenedEntries.TryPlain(entry, keys, out var plain) && EntryFormat.HasRequests(plain))
                writes.Add(entry.Index);
        });
        var applied = Math.Min(meta.AppliedIndex ?? 0, log.Committed);
        return lastKeyEntry > writes.Where(index => index <= applied).Max();
    }

    private static bool? LacksRegistryRow(StoppedNode node)
    {
        using var keys = new DiskKeys(node.Groups.DefaultRun);
        if (node.FindDisk(node.Groups.DefaultRun) is not { } disk || keys.SidecarOf(disk) is not { } sidecar)
            return null;
        if (HasStoreAside(node) == true)
            return false;
        var id = FullNodeId.Of(keys.IdentityOf(disk).RaftId);
        return !ReadStore(disk)?.Where(row => row.Kind == RowKind.Registry).Select(RegistryRow.Parse)
            .Any(row => row?.KeyId == sidecar.ActiveStorage && row.FullNode == id);
    }

    private static bool? HasStoreAside(StoppedNode node) => node.FindDisk(node.Groups.DefaultRun)?.Files is { } files
        ? files.Any(file => file.Path.Contains($"/{DataPaths.ReplacedStore}", StringComparison.Ordinal))
            && !files.Any(file => file.Path.Contains($"/{DataPaths.Store}/", StringComparison.Ordinal))
        : null;

    private static bool? HasEmptyLog(StoppedNode node)
    {
        if (node.FindDisk(node.Groups.DefaultRun) is not { } disk)
            return null;
        var isEmpty = true;
        DiskWalk.Entries(disk, new AuditNotes(), _ => isEmpty = false);
        return isEmpty;
    }

    /// <summary>
    /// Checks whether the Raft logs contain two different keys with one id. Returns null if none is found and no log is
    /// complete.
    /// </summary>
    private static bool? HasConflictingKeys(StoppedNode node)
    {
        using var keys = new DiskKeys(node.Groups.DefaultRun);
        var (material, isWhole) = (new HashSet<(uint Id, string Wrapped)>(), false);
        foreach (var disk in node.Groups.DefaultRun.Disks)
        {
            var log = DiskWalk.Entries(disk, new AuditNotes(), entry =>
            {
                if (OpenedEntries.TryPlain(entry, keys, out var plain)
                    && EncryptionEntry.KeysOf(plain) is [var first, ..] all)
                    material.Add((first.Id, string.Concat(all.Select(key => Convert.ToHexString(key.Wrapped.Span)))));
            });
            isWhole |= log is { Files.Count: > 0, FirstSnapshot: <= 1 };
        }

        return material.CountBy(key => key.Id).Any(id => id.Value > 1) ? true : isWhole ? false : null;
    }

    /// <summary>The rows of the store itself, without those of snapshots.</summary>
    private static IReadOnlyList<StoredRow>? ReadStore(DiskImage disk)
    {
        var rows = PebbleState.Of(disk, new AuditNotes());
        DiskWalk.Rows(disk, new AuditNotes(), source =>
        {
            if (rows is null && source is { IsWhole: true, Index: null })
                rows = [.. source.Read().Where(row => row.Kind is RowKind.Meta or RowKind.Registry).Select(Copy)];
        });
        return rows;

        static StoredRow Copy(StoredRow row) => row with { Key = row.Key.ToArray(), Value = row.Value.ToArray() };
    }
}
