using Elastickv.Jepsen.Checker.Disks.Claims;
using Elastickv.Jepsen.Checker.Disks.Groups;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Values;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Replicas;

/// <summary>Checks that replicas at the same applied index hold the same decrypted rows.</summary>
/// <remarks>
/// <see cref="ReplicaDiff"/> compares snapshots at equal indexes and the final stores. <see cref="LogDiff"/> and
/// <see cref="UnloggedRows"/> compare each state with the log, and <see cref="OwnSnapshots"/> with the node's earlier
/// states. <see cref="LogComparison"/> and <see cref="Elections"/> check the logs themselves.
/// </remarks>
internal sealed class ReplicaChecker : IChecker
{
    public string Name => "replicas";

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var notes = new AuditNotes(Name, run.ListsAllFindings);
        var written = WrittenValues.In(run);
        new RaftGroups(run).CheckEach(notes, (group, keys) => Compare(group, keys, written, notes, cancellationToken));
        if (RowSources.AreUnknown(run.Disks, Place.Store))
            SealedValues.Check(run, written, notes, cancellationToken);
        return notes.Result();
    }

    /// <summary>
    /// Groups the states to compare: snapshots by index, and the stores of the last capture together.
    /// </summary>
    private static IEnumerable<IGrouping<string,
    ReplicaState>> GroupComparable(List<ReplicaState> states, string last) =>
        states.Where(state => state.IsSnapshot || state.Label == last).OrderBy(state => !state.IsSnapshot)
            .GroupBy(state => state.IsSnapshot ? $"snapshot {state.Index}" : "store", StringComparer.Ordinal);

    private static void CheckOwnSnapshots(
        RunRecord run, DiskKeys keys, List<ReplicaState> states, LoggedLocks locks, EntryClaims claims,
        AuditNotes notes)
    {
        var own = new OwnSnapshots(
            keys.Ring, [.. run.Disks.Where(FolderMarks.HasAny).Select(image => (image.Node, image.Label))], notes)
        {
            Locks = locks,
            Claims = claims,
        };
        var rewrites = run.Timeline.Select(entry => entry.Data).OfType<KeyOperationCaptured>()
            .Where(operation => operation.Promise == KeyPromise.Rewritten);
        own.Judge(states);
        own.JudgeRewrites(states, [.. rewrites.Select(operation => operation.Label)]);
    }

    private static void Compare(
        RaftGroup raftGroup,
        DiskKeys keys,
        WrittenValues written,
        AuditNotes notes,
        CancellationToken cancellationToken)
    {
        var run = raftGroup.Run;
        var pairsBefore = notes.Counted("state-pairs");
        var origins = new Origins(keys, written);
        var states = run.Disks
            .SelectMany(image =>
                ReplicaStates.Of(image, notes).Where(state => state.IsSnapshot || !SeedStores.IsOn(image, run)))
            .ToList();
        notes.Count("states", states.Count);
        var last = run.Disks.IsEmpty ? "" : run.Disks[^1].Label;
        var committed = CommittedLog.Of(run);
        var different = new HashSet<UInt128>();
        foreach (var group in GroupComparable(states, last))
        {
            // The same snapshot of the same node may stand on several captures.
            var replicas = group.DistinctBy(state => state.Node).ToList();

            // Those that differ from the first are compared with each other too: its damage must not hide theirs.
            while (replicas is [var first, .. var others])
                replicas = others.FindAll(other => Differ(first, other));
        }

        var versions = LoggedVersions.Of(run, keys, committed);
        var writes = LogWrites.Of(run, keys, committed, versions);
        var claims = new EntryClaims(versions, notes);
        var skipped = new SkippedEntries(run, states, writes, claims, notes);
        var log = new LogDiff(writes, keys.Ring, different, notes) { Skipped = skipped, Claims = claims };
        foreach (var state in states)
        {
            cancellationToken.ThrowIfCancellationRequested();
            log.Judge(state);
        }

        skipped.Check([.. states.Where(state => !state.IsSnapshot && state.Label == last)]);
        new UnloggedRows(versions, different, notes) { Claims = claims }.Judge(states, cancellationToken);
        CheckOwnSnapshots(run, keys, states, new LoggedLocks(run, keys, committed), claims, notes);
        LogComparison.Judge(run, notes);
        Elections.Judge(run, keys, notes);
        var nodes = run.Disks.Select(image => image.Node).Distinct(StringComparer.Ordinal).Count();
        if (nodes == 1)
            notes.NotApplicable("replica-comparison", "only one node's disk is available");
        NoteLimit(writes, notes);

        // The group for timestamps, and one whose key range is unused, has a store that was never written.
        var isEmpty = states.Count == 0 && (!raftGroup.IsDefault || RowSources.AreUnknown(run.Disks));
        if (nodes > 1 && notes.Counted("state-pairs") == pairsBefore && !isEmpty)
            notes.Doubt(new Finding(
                EvidenceKinds.NothingCompared, "no two nodes have store states that can be compared"));

        bool Differ(ReplicaState one, ReplicaState other)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var diff = new ReplicaDiff(one, other, keys.Ring, origins, notes)
            {
                Between = one.Index == other.Index
                    ? null
                    : new EntriesBetween(run, keys, committed, one.Index, other.Index),
                MayHaveRegistered = one.IsSnapshot ? null : new(() =>
                    EntriesBetween.HasKeyEntryAfter(run, keys, committed, Math.Min(one.Index, other.Index))),
            };
            diff.Run();

            // At different indexes a difference is inconclusive, so the log must still decide it.
            if (one.Index == other.Index)
                different.UnionWith(diff.Different);
            return diff.Different.Count > 0;
        }
    }

    private static void NoteLimit(LogWrites writes, AuditNotes notes)
    {
        var message = $"the logs write more than {LogWrites.Maximum} rows; the rest were not compared with the stores";
        if (writes.IsFull)
            notes.Doubt(new Finding(EvidenceKinds.TooManyRows, message));
    }
}
