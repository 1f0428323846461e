using Elastickv.Jepsen.Checker.Disks.Claims;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Wal;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Replicas;

/// <summary>
/// Finds a store that skipped committed entries whose rows another replica wrote. Such a store merely seems to lag, so
/// <see cref="ReplicaDiff"/>, which compares stores at the same index, misses it.
/// </summary>
internal sealed class SkippedEntries(
    RunRecord run, IReadOnlyList<ReplicaState> states, LogWrites writes, EntryClaims claims, AuditNotes notes)
{
    private ILookup<ulong, string>? _writers;

    private ILookup<LoggedRow, ulong> HeldAt => field ??= states
        .SelectMany(LoggedRows, (state, row) => (Row: row, state.Index)).ToLookup(one => one.Row, one => one.Index);

    private HashSet<int> Applied => field ??= [.. states.SelectMany(LoggedRows).Select(row => row.Request)];

    /// <summary>
    /// Checks whether all replicas rejected a row's request. Always false without a history, which is needed to
    /// distinguish rejection from loss.
    /// </summary>
    public bool WasRefused(LoggedRow row) => run.History.Count > 0 && !Applied.Contains(row.Request);

    /// <summary>
    /// Reports a row that a snapshot lacks although another replica wrote it. Snapshots are checksummed, so the capture
    /// cannot have lost it.
    /// </summary>
    public bool TryReport(ReplicaState state, LoggedRow absent)
    {
        if (!state.IsSnapshot)
            return false;
        _writers ??= states.SelectMany(LoggedRows, (other, row) => (row.Index, other.Node)).Distinct()
            .ToLookup(written => written.Index, written => written.Node);
        if (_writers[absent.Index].FirstOrDefault(node => node != state.Node) is not { } peer
            || MayBeRemoved(state, absent))
            return false;
        Report(state, state.Index, absent, peer);
        return true;
    }

    /// <param name="stores">The stores of the last capture.</param>
    public void Check(IReadOnlyList<ReplicaState> stores)
    {
        foreach (var image in run.Disks.Where(NodeDuties.Of(run).IsSettled))
        {
            if (stores.FirstOrDefault(state => state.Node == image.Node) is not { } store)
                continue;
            if (stores.Where(other => other.Index != store.Index).MaxBy(other => other.Index) is { } peer)
                DiskWalk.Guard(image, notes, store.File, () => Compare(image, store, peer));
        }
    }

    private void Compare(DiskImage image, ReplicaState store, ReplicaState peer)
    {
        if (!FolderMarks.HasAny(image)
            || PebbleFolder.Missing(image).Any()
            || PebbleFolder.MissingContent(image).Any()
            || StoreGaps.Of(image).Any())
            return;

        var passed = Math.Max(store.Index, IsIdleSinceReopening(image) ? PreviousCommit(image) : 0);
        var applied = LoggedRows(store).Select(row => row.Index).ToHashSet();
        var lost = LoggedRows(peer)
            .Where(row => row.Index <= passed && !applied.Contains(row.Index))
            .Where(row => row.Plaintext is not null && store.Meta.Retains(row.Commit) && !MayBeRemoved(store, row))
            .OrderBy(row => row.Plaintext == RowDigest.Of([]))
            .DistinctBy(row => row.Index)
            .OrderBy(row => row.Index);
        foreach (var row in lost)
            Report(store, passed, row, peer.Node);
    }

    /// <summary>
    /// Checks whether an undecoded Raft entry may have deleted a row. Returns false if a replica at the same or a later
    /// index still has the row.
    /// </summary>
    private bool MayBeRemoved(ReplicaState state, LoggedRow row) =>
        HeldAt[row].All(index => index < state.Index) && claims.Explain(state, row.Name);

    private void Report(ReplicaState state, ulong passed, LoggedRow row, string peer) =>
        notes.Violation(ReplicaKinds.LogNotApplied, state.Node, kind => new Finding(
            kind,
            $"{state.Node} has passed index {passed} of its log, but its {(state.IsSnapshot ? "snapshot" : "store")} "
                + $"lacks version {row.Commit} of {row.Name}, which the committed entry {row.Index} wrote on {peer}")
        {
            Node = state.Node,
            Capture = state.Label,
            File = state.File,
            Key = row.Name,
            Version = row.Commit,
            Variant = "entries skipped",
        });

    private IEnumerable<LoggedRow> LoggedRows(ReplicaState state) => state.Read()
        .Where(row => row.Kind == RowKind.Version)
        .Select(row => writes.Rows.GetValueOrDefault(RowDigest.OfKey(row)))
        .OfType<LoggedRow>();

    /// <summary>
    /// Checks whether Pebble's unflushed WALs hold writes but no applied Raft entry. If so, the store's lag is real:
    /// neither an early copy nor unflushed writes explain it.
    /// </summary>
    private static bool IsIdleSinceReopening(DiskImage image)
    {
        var flushed = PebbleFolder.FlushedLogs(image);
        var logs = RowSources.Of(image).OfType<PebbleRows>()
            .Where(source => RowSources.IsPebbleLog(source.File) && !flushed.Contains(source.File))
            .ToList();
        return logs.Exists(log => log.Operations().Any()) && !logs.Exists(log => log.Applied().Any());
    }

    /// <summary>
    /// Returns the WAL's second-highest commit index. The node must have applied it, since it applies entries between
    /// hard state writes.
    /// </summary>
    private static ulong PreviousCommit(DiskImage image)
    {
        ulong previous = 0, last = 0;
        var log = new WalLog(image)
        {
            OnState = state => (previous, last) = state.Commit > last ? (last, state.Commit) : (previous, last),
        };
        foreach (var _ in log.Entries())
            continue;
        return previous;
    }
}
