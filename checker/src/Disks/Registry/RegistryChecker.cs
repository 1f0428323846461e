using Elastickv.Jepsen.Checker.Disks.Groups;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Registry;

/// <summary>
/// Checks the writer registry (spec §5): rows are well formed and name one node and a known key, epochs
/// never decrease, rows never vanish, and every node is registered under the active keys with at most its sidecar's
/// epoch.
/// </summary>
internal sealed class RegistryChecker : IChecker
{
    internal const string RepliesSubject = "registry-replies";

    public string Name => "writer-registry";

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken) =>
        CheckDefaultGroup(new RaftGroups(run).DefaultRun, cancellationToken);

    /// <summary>Checks the writer registry in the default Raft group, the only group that has one.</summary>
    private CheckResult CheckDefaultGroup(RunRecord run, CancellationToken cancellationToken)
    {
        var notes = new AuditNotes(Name, run.ListsAllFindings);
        using var keys = new DiskKeys(run);
        var states = new List<RegistryState>();
        foreach (var image in run.Disks)
        {
            cancellationToken.ThrowIfCancellationRequested();
            DiskWalk.Rows(image, notes, source =>
            {
                if (source.IsWhole)
                    states.Add(ReadState(source, notes));
                else
                    ReadRows(source, notes);
            });
            if (PebbleRegistry(image) is { } store)
                states.Add(store);
        }

        states.RemoveAll(state => state.IsPart || (!state.IsSnapshot && SeedStores.IsOn(state.Image, run)));
        var rules = new RegistryRules(keys, new EndedKeys(run, keys, states), notes)
        {
            AnnouncedKeys = [.. WorkaroundUsed.In(run.Timeline).SelectMany(used => used.Keys)],
            HasRefusedStaleCall = run.Timeline.Any(
                entry => entry is { Name: "halting-call", Data: ProbeAnswered { Result: ProbeResult.Refused } }),
        };
        foreach (var state in states)
            rules.JudgeRows(state);
        rules.JudgeIdentities(states);
        foreach (var node in states.GroupBy(state => state.Image.Node, StringComparer.Ordinal))
            rules.JudgeOverTime([.. node]);
        var writers = KnownWriters.Of(run, keys);
        rules.JudgeAgainstLog(states, Registered(run, keys, writers));
        rules.JudgeUnlogged(states, writers, new(() => LoggedVersions.Of(run, keys, CommittedLog.Of(run))));
        foreach (var image in run.Disks)
            rules.JudgeLog(image);
        foreach (var finding in KeptEpochs.Check(run.Timeline))
            notes.Violation(finding);
        if (RowSources.AreUnknown(run.Disks))
            return notes.Result();
        JudgeRest(run, keys, writers, rules, notes);
        if (run.PhasesReached.Contains(Phase.Bootstrapped) && notes.Counted("registry-rows") == 0)
            notes.Doubt(new Finding(EvidenceKinds.ControlDark,
                "positive control not found: keys were bootstrapped, but no disk has a writer registry row"));
        return notes.Result();
    }

    /// <summary>
    /// Lists committed writer registrations with their first log index. Skips those that nodes may reject, because the
    /// data key does not exist yet or is being created a second time.
    /// </summary>
    private static List<(ulong Index, Registration Writer)> Registered(
        RunRecord run, DiskKeys keys, KnownWriters writers)
    {
        var committed = CommittedLog.Of(run);
        var refused = new RefusedKeyChanges(run, keys);
        var first = new Dictionary<(uint KeyId, ulong FullNode), (ulong Index, Registration Writer)>();
        foreach (var image in run.Disks)
        {
            foreach (var entry in KeyEntries.Of(image, keys).All)
            {
                if (!committed.IsCommitted(entry) || OpenedEntries.EncryptionOf(entry, keys) is not { } change)
                    continue;
                var (brought, bringsKey) = (
                    writers.BroughtAt(change.KeyId),
                    change.Kind is EncryptionEntryKind.Bootstrap or EncryptionEntryKind.Rotation);
                if (refused.Contains(change) || (bringsKey ? brought < entry.Index : brought > entry.Index))
                    continue;
                foreach (var writer in change.Registrations)
                {
                    if (!(first.TryGetValue((writer.KeyId, writer.FullNode), out var known) && known.Index <= entry.Index))
                        first[(writer.KeyId, writer.FullNode)] = (entry.Index, writer);
                }
            }
        }

        return [.. first.Values.OrderBy(writer => writer.Index)];
    }

    private static void JudgeRest(
        RunRecord run, DiskKeys keys, KnownWriters writers, RegistryRules rules, AuditNotes notes)
    {
        if (run.Disks.IsEmpty || !run.PhasesReached.Contains(Phase.Bootstrapped))
            return;
        var duties = NodeDuties.Of(run);
        foreach (var image in run.Disks.Where(duties.OwnsSidecar))
        {
            var hadTime = duties.HadTimeToRegister(image);
            rules.JudgeRest(
                image, writers, hadTime || duties.WasSeenRegistered(image.Node), hadTime, duties.IsSettled(image));
        }

        // Earlier releases waited for registrations before any was due.
        if (!run.Disks.Any(image => keys.SidecarOf(image) is { StorageEnvelopeActive: true } or { RaftCutover: > 0 }))
            return;
        var unlisted = run.Timeline.Where(entry => entry is { Kind: RunEventKind.Note, Name: RunNote.NotRegistered })
            .ToLookup(entry => run.Disks.Any(image =>
                image.Node == entry.Nodes[0] && duties.OwnsSidecar(image) && rules.IsRegistered(image, writers)));
        if (run.Timeline.Any(entry => entry.Name == RunNote.RegistryNotReported)
            || (unlisted.Contains(true) && !run.Timeline.Any(entry => entry.Name == RunNote.WritersRegistered)))
        {
            notes.Unsupported(RepliesSubject, "admin replies list no writers, so only the disks' registry was checked");
        }

        foreach (var late in unlisted[false])
            notes.Doubt(
                new Finding(EvidenceKinds.RegistryLate,
                    $"{late.Nodes[0]} did not register as a writer while the run waited for it")
                { Node = late.Nodes[0], Time = late.Time });
    }

    /// <summary>
    /// Reads the writer registry from a Pebble store's live rows. Returns null if the store is unreadable or has no
    /// applied index.
    /// </summary>
    private static RegistryState? PebbleRegistry(DiskImage image)
    {
        if (PebbleState.Of(image, new AuditNotes()) is not { } rows)
            return null;
        var survey = new RowSurvey(rows);
        var writers = survey.Registry.Select(RegistryRow.Parse).OfType<RegistryRow>();
        return survey.Meta.AppliedIndex is { } index
            ? new RegistryState(
                image, DataPaths.Store, index, writers.ToDictionary(row => (row.KeyId, row.Node)))
            { MayBeAhead = true }
            : null;
    }

    private static RegistryState ReadState(RowSource source, AuditNotes notes)
    {
        var meta = source.Survey().Meta;
        var rows = ReadRows(source, notes);
        return new RegistryState(source.Image, source.File.Path, source.Index ?? meta.AppliedIndex ?? 0, rows) { IsSnapshot = source.Index is not null, IsPart = source.Damage.Any() };
    }

    private static Dictionary<(uint KeyId, ushort Node), RegistryRow> ReadRows(RowSource source, AuditNotes notes)
    {
        var rows = new Dictionary<(uint KeyId, ushort Node), RegistryRow>();
        foreach (var row in source.Survey().Registry)
        {
            notes.Count("registry-rows");
            if (RegistryRow.Parse(row) is { } parsed)
                rows[(parsed.KeyId, parsed.Node)] = parsed;
            else
                notes.Violation(Malformed(source, row));
        }

        return rows;
    }

    private static Finding Malformed(RowSource source, StoredRow row) =>
        new(KeyStateKinds.RegistryMalformed, $"a row of the writer registry of {source.Image.Node} is malformed")
        {
            Node = source.Image.Node,
            Capture = source.Image.Label,
            File = source.File.Path,
            Offset = row.Offset,
            Key = PrintableKey.Of(row.Key.Span),
        };
}
