using Elastickv.Jepsen.Checker.Disks.Groups;
using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Formats.Wal;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Audits;

/// <summary>Checks the disks that were captured right after a rewrite, a rewrap or a retirement (spec §9).</summary>
internal sealed class KeyOperationChecker : IChecker
{
    public const string Title = "key-operations";

    public string Name => Title;

    /// <summary>Checks whether the timeline has a disk capture after a rewrite, a rewrap or a key retirement.</summary>
    public static bool AppliesTo(IEnumerable<RunEvent> timeline) =>
        timeline.Any(entry => entry.Data is KeyOperationCaptured);

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var notes = new AuditNotes(Name, run.ListsAllFindings);
        var operations = run.Timeline.Where(entry => entry.Data is KeyOperationCaptured).ToList();
        foreach (var entry in operations)
        {
            var operation = (KeyOperationCaptured)entry.Data!;
            foreach (var image in run.Disks.Where(disk => disk.Label == operation.Label))
            {
                cancellationToken.ThrowIfCancellationRequested();
                if (entry.Nodes.Contains(image.Node))
                    new Disk(run with { Disks = [image] }, entry.Time, notes).Check(operation);
            }
        }

        if (notes.Counted("disks") == 0)
            notes.Doubt(new Finding(
                EvidenceKinds.NoDisk, "no disk was captured after a rewrite, a rewrap or a retirement"));
        var unseen = operations.GroupBy(entry => entry.Name, StringComparer.Ordinal)
            .Where(same => same.All(entry => entry.Nodes.IsEmpty))
            .Select(same => new Untested(UntestedReason.NotReached, same.Key, "no disk could be captured after it"));
        return notes.Result() with { NotTested = [.. unseen] };
    }

    /// <summary>Checks one node's disk image after a key operation.</summary>
    private sealed class Disk(RunRecord run, long time, AuditNotes notes)
    {
        private readonly DiskImage _image = run.Disks[0];

        public void Check(KeyOperationCaptured operation)
        {
            notes.Count("disks");
            if (SidecarFile.Of(_image) is not { } file || SidecarReader.Read(file, out _) is not { } sidecar)
            {
                ReportUnread("sidecar");
                return;
            }

            if (operation.Promise == KeyPromise.Rewrapped)
            {
                CheckRewrap(sidecar, file.Path);
                return;
            }

            if (operation.Key is { } retired && sidecar.Keys.ContainsKey(retired))
                Report(
                    KeyStateKinds.RetiredKeyKept, null, file.Path, $"still lists key {retired} after its retirement");
            foreach (var group in new RaftGroups(run).All.Select(group => group.Run.Disks[0]))
            {
                // Other checkers report damage.
                var states = ReplicaStates.Of(group, new AuditNotes()).ToLookup(state => state.IsSnapshot);
                if (states[false].FirstOrDefault() is not { } store)
                    ReportUnread("store");
                else if (operation.Key is { } key)
                    CheckRetirement(key, sidecar, group, store, states[true].MaxBy(state => state.Index));
                else
                    CheckRewrite(sidecar.ActiveStorage, store);
            }
        }

        private void CheckRewrap(Sidecar sidecar, string file)
        {
            foreach (var (id, key) in sidecar.Keys)
            {
                notes.Count("keys");
                if (KeyWrap.Unwrap(run.NextKek.Span, key.Wrapped.Span) is null)
                    Report(KeyStateKinds.RewrapIncomplete, null, file, $"applied a rewrap, but the new KEK does not open key {id}");
            }
        }

        private void CheckRewrite(uint active, ReplicaState store)
        {
            foreach (var (row, key) in ListValues(store).Where(value => value.Key != active))
            {
                var how = key is null ? "in cleartext" : $"under key {key}, and not under key {active}";
                Report(
                    ExposureKinds.RewriteIncomplete,
                    key is null ? "cleartext" : "older key",
                    store.File,
                    $"finished its rewrite, but a row of {PrintableKey.Of(row.UserKey.Span)} is {how}");
            }
        }

        /// <summary>
        /// Reports uses of a retired key in the data that a restart needs: the store, the newest snapshot and later log
        /// entries.
        /// </summary>
        private void CheckRetirement(
            uint key, Sidecar sidecar, DiskImage group, ReplicaState store, ReplicaState? snapshot)
        {
            foreach (var state in new[] { store, snapshot }.OfType<ReplicaState>())
            {
                var place = state.IsSnapshot ? "snapshot" : "store";
                if (ListValues(state).Count(value => value.Key == key) is > 0 and var rows)
                    Report(KeyStateKinds.RetiredKeyNeeded, place, state.File, $"has {rows} rows under the retired key {key} in its {place}");
            }

            // A later record replaces the entries from its index on.
            var needed = new Stack<WalEntry>();
            DiskWalk.Entries(group, new AuditNotes(), entry =>
            {
                notes.Count("entries");
                while (needed.TryPeek(out var last) && last.Index >= entry.Index)
                    needed.Pop();
                if (entry.Index > (snapshot?.Index ?? 0) && FindKey(entry, sidecar.RaftCutover) == key)
                    needed.Push(entry);
            });
            if (needed.TryPeek(out var newest))
                Report(KeyStateKinds.RetiredKeyNeeded, "raft-log", newest.File, $"needs entry {newest.Index}, under the retired key {key}");
        }

        private static uint? FindKey(WalEntry entry, ulong cutover) =>
            cutover > 0 && entry.Index > cutover && entry.Type == 0
            && RaftPayload.TryParse(entry.Data, out var payload)
            && payload.Framing == RaftPayload.Proposal && Envelope.Fits(payload.Body)
                ? new Envelope(payload.Body).KeyId
                : null;

        /// <summary>
        /// Lists every version except tombstones with the id of its data key, which is null for cleartext.
        /// </summary>
        private IEnumerable<(StoredRow Row, uint? Key)> ListValues(ReplicaState state)
        {
            foreach (var row in state.Read().Where(row => row.Kind == RowKind.Version && !row.Header.IsTombstone))
            {
                notes.Count("rows");
                yield return (row, row.Header.IsSealed && Envelope.Fits(row.Body) ? new Envelope(row.Body).KeyId : null);
            }
        }

        private void Report(string kind, string? variant, string file, string what) =>
            notes.Violation(new Finding(kind, $"{_image.Node} {what}")
            {
                Node = _image.Node,
                Capture = _image.Label,
                File = file,
                Time = time,
                Variant = variant,
            });

        private void ReportUnread(string part) =>
            notes.Doubt(new Finding(
                EvidenceKinds.Unreadable, $"the {part} of {_image.Node} in {_image.Label} cannot be read")
            {
                Node = _image.Node,
                Capture = _image.Label,
            });
    }
}
