using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>Evaluates <see cref="StopProof"/> conditions against a stopped node's captured files.</summary>
internal static partial class StopProofs
{
    /// <summary>
    /// Checks whether a stopped node meets a condition. Returns null if the necessary files are missing or unreadable.
    /// </summary>
    public static bool? Check(StopProof proof, StoppedNode node) => proof switch
    {
        StopProof.SidecarBehindSnapshot => IsSidecarBehind(node),

        // These conditions last, so a node that then runs on the same files did not have them.
        StopProof.KeyEntryReplayed => node.Recovery is null ? ReplaysKeyEntry(node) : false,
        StopProof.NoRegistryRow => node.Recovery is null ? LacksRegistryRow(node) : false,
        StopProof.EmptyLog => node.Recovery is null ? HasEmptyLog(node) : false,
        StopProof.StoreMovedAside => node.Recovery is null ? HasStoreAside(node) : false,
        StopProof.StartsAgain =>
            node.UntilRepair.Exists(entry => entry.Data is NodeStarted { Result: StartResult.Ready }),
        StopProof.ConflictingKeys => HasConflictingKeys(node),
        StopProof.NoEntryAfterSnapshot => HasLostOnlySnapshot(node),
        StopProof.SnapshotAboveCommit => InAnyGroup(node, group => HasSnapshotAboveCommit(node, group)),
        StopProof.FailedWrite => FailedWrites.FindFault(node.Evidence.Run, node.FirstReport) is not null,
        _ => true,
    };

    public static string Describe(StopProof proof) => proof switch
    {
        StopProof.SidecarBehindSnapshot => "its sidecar was behind its snapshot",
        StopProof.KeyEntryReplayed => "it had to replay a key change or registration",
        StopProof.NoRegistryRow => "it lacked its row in the writer registry",
        StopProof.EmptyLog => "its log was empty",
        StopProof.StoreMovedAside => "its store was moved aside",
        StopProof.StartsAgain => "it started again on the same files",
        StopProof.ConflictingKeys => "its log has two keys with one id",
        StopProof.NoEntryAfterSnapshot => "it lost only a snapshot that it had just installed",
        StopProof.SnapshotAboveCommit => "it took a snapshot above its commit index",
        _ => "a fault made writes to that file fail when it logged the error",
    };

    private static bool? IsSidecarBehind(StoppedNode node)
    {
        var edit = node.UntilRepair.Find(entry => entry.Data is SidecarKept);
        if (node.Recovery?.Time < (edit?.Time ?? long.MaxValue))
            return false;
        var (file, snapshot) = edit?.Data is SidecarKept kept
            ? (DiskFile.Of(DataPaths.Sidecar, Encoding.UTF8.GetBytes(kept.Content)), kept.Snapshot)
            : node.FindDisk(node.Groups.DefaultRun) is { } disk
                ? (SidecarFile.Of(disk), DiskWalk.Entries(disk, new AuditNotes(), _ => { }).NewestSnapshot)
                : default;
        return file is not null && SidecarReader.Read(file, out _) is { } sidecar
            ? sidecar.RaftAppliedIndex < snapshot
            : null;
    }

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

    /// <summary>
    /// Checks whether a follower's <c>tocommit</c> panic shows that it lost only an installed snapshot, and no later
    /// entry. Returns null if the evidence cannot tell.
    /// </summary>
    private static bool? HasLostOnlySnapshot(StoppedNode node)
    {
        if (Commit().Match(node.Error) is not { Success: true } match)
            return null;
        var acknowledged = ulong.Parse(match.Groups["index"].ValueSpan, CultureInfo.InvariantCulture);
        var logged = node.Evidence.Logs.FindRestoredSnapshots(node.Node)
            .Where(snapshot => snapshot.Begin <= node.Time).Select(snapshot => snapshot.Index);
        var polled = node.Events.Where(entry => entry.Time <= node.Time)
            .Select(entry => entry.Data).OfType<SnapshotInstalled>().Select(snapshot => snapshot.Index);
        if (logged.Concat(polled).Contains(acknowledged))
            return !node.Groups.All.All(group => group.Run.Disks.Where(IsEarlier).Any(HasLaterEntry));
        return InAnyGroup(node, group => node.FindDisk(group) switch
        {
            { } disk when DiskWalk.Entries(disk, new AuditNotes(), _ => { }).InstalledIndex == acknowledged => true,
            { } disk when !node.RanBefore(disk) => false,
            _ => logged.Concat(polled).Any() ? false : null,
        });

        bool IsEarlier(DiskImage disk) => disk.Node == node.Node && node.Events
            .Where(entry => entry.Time < node.Time).Reverse()
            .TakeWhile(entry => entry.Name != StartReason.Newcomer).Any(entry => entry.Name == disk.Label);

        bool HasLaterEntry(DiskImage disk) =>
            DiskWalk.Entries(disk, new AuditNotes(), _ => { }).Committed > acknowledged;
    }

    /// <summary>
    /// Checks whether the node's WAL records a snapshot above its commit index; null if unknown. A disk captured after
    /// a restart can rule this out only if it still has the first WAL segment.
    /// </summary>
    private static bool? HasSnapshotAboveCommit(StoppedNode node, RunRecord group)
    {
        if (node.FindDisk(group) is not { } disk)
            return null;
        var log = new WalLog(disk);
        if (!DiskWalk.Guard(disk, new AuditNotes(), DataPaths.Wal, () => _ = log.Entries().Count()))
            return null;
        var isWhole = log.Files.Any(file => file.Name.StartsWith("0000000000000000-", StringComparison.Ordinal));
        return log.HasSnapshotAboveCommit ? true : isWhole || !node.RanBefore(disk) ? false : null;
    }

    /// <summary>Checks whether a condition holds in any Raft group, using three-valued logic.</summary>
    private static bool? InAnyGroup(StoppedNode node, Func<RunRecord, bool?> holds) =>
        node.Groups.All.Aggregate((bool?)false, (any, group) => any | holds(group.Run));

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

    [GeneratedRegex(
        @"tocommit\((?<index>[0-9]{1,18})\)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Commit();
}
