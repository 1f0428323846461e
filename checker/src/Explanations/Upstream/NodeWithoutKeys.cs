using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// A node from the moment at which it missed changes of keys until the suite repaired it, and what follows from each
/// missed change. One that only missed a rotation, for example, uses the old key but stores no cleartext.
/// </summary>
internal sealed partial class NodeWithoutKeys(
    RunEvidence evidence, string node, TriggerWindow window, MissedChanges missed)
{
    /// <summary>When it first led. From then on its log entries and snapshots reach the other nodes.</summary>
    private readonly long? _led = evidence.Leadership.FindFirstLead(node, window.Begin, window.Until);

    /// <summary>
    /// A node applies its backlog after the trigger, so writes count from the fault that kept it away.
    /// </summary>
    private readonly long _absentSince = Period.Faults(evidence.Run.Timeline)
        .LastOrDefault(fault => fault.Begin <= window.End && fault.Nodes.Contains(node))?.Begin ?? long.MinValue;

    public string Node => node;

    public bool CannotServeAtEnd => window.Until == long.MaxValue;

    /// <summary>Returns null unless the evidence shows that the node lacked something after the trigger.</summary>
    public static NodeWithoutKeys? Find(RunEvidence evidence, string node, TriggerWindow trigger)
    {
        var starts = evidence.Run.Timeline
            .Where(entry => entry.Kind == RunEventKind.NodeStart && entry.Nodes.Contains(node))
            .ToList();
        var start = starts.Find(entry => entry.Time == trigger.Begin);
        if (start is { Data: not NodeStarted { Result: StartResult.Ready } })
            return null;

        // What a newcomer lacks after a snapshot, it has lacked since it joined.
        if (start is null && starts.FindLast(entry => entry.Time < trigger.End)?.Name == StartReason.Newcomer)
            return null;
        var repair = starts.Find(entry => entry.Time > trigger.End && entry is
        {
            Name: StartReason.RebuiltSidecar or StartReason.Newcomer,
            Data: NodeStarted { Result: StartResult.Ready },
        });
        var window = trigger with { Until = Math.Min(trigger.Until, repair?.Time ?? long.MaxValue) };
        var disks = evidence.Run.Disks.RemoveAll(
            image => image.Node != node || !window.Covers(evidence.TimeOfCapture(image.Label)));
        var missed = start?.Name is StartReason.WipedSidecar or StartReason.DroppedFlags
            ? Compare(evidence.Run, null, window.Until)
            : disks.Aggregate(MissedChanges.None, (all, image) => all | Inspect(evidence, image, window));

        // If its disk was replaced without a capture, only its own error tells, and only its stops are explained.
        var saysSo = disks.IsEmpty
            && Compare(evidence.Run, null, window.End) != MissedChanges.None
            && evidence.Stops.Exists(stop =>
                stop.Node == node && window.Covers(evidence.TimeOf(stop)) && DamageRules.IsAboutMissingKeys(stop));
        return missed != MissedChanges.None || saysSo ? new NodeWithoutKeys(evidence, node, window, missed) : null;
    }

    /// <summary>
    /// It halts at an entry that needs a key. The others halt at the entries that it proposes in cleartext.
    /// </summary>
    public bool ExplainsStop(Finding stop) => stop.Frames.IsEmpty && (stop.Node == node
        ? window.Covers(evidence.TimeOf(stop)) && IsAboutKeys(stop) && !DecryptionFailures.IsCorruption(stop.Variant!)
        : Lacks(MissedChanges.RaftCutover) && evidence.TimeOf(stop) >= _led && IsAboutKeys(stop));

    /// <summary>
    /// A node that skips the entries which it cannot open answers from the wrong state once it leads.
    /// </summary>
    public bool ExplainsClientResult(Finding finding) => Lacks(MissedChanges.Raft)
        && finding.Capture is null
        && evidence.MechanismOf(finding).Scope == MechanismScope.Key
        && evidence.TimeOf(finding) >= _led;

    public bool Explains(Finding finding)
    {
        var time = evidence.TimeOf(finding);
        var isOwn = (finding.Node == node || finding.OtherNode == node) && time >= window.Begin;
        var hasLed = time >= _led;
        if (MechanismCatalogue.IsSidecarLag(finding) || finding.Kind == JoinedWithoutKeys.Note)
            return isOwn && window.Covers(time);
        return evidence.SignatureOf(finding) switch
        {
            Signatures.ClearStore or Signatures.ClearSnapshots =>
                Lacks(MissedChanges.StorageCutover) && HasItsRows() && WasWrittenMeanwhile(finding),
            "retired-key: store" => Lacks(MissedChanges.StorageKey) && HasItsRows(),
            Signatures.ClearLog or Signatures.CorruptEntry =>
                Lacks(MissedChanges.RaftCutover) && hasLed && WasWrittenMeanwhile(finding),
            "retired-key: raft-log" => Lacks(MissedChanges.RaftKey) && hasLed,
            "snapshot-header" => Lacks(MissedChanges.RaftCutover) && isOwn,
            "registry-missing" or "registry-lost" => isOwn && window.Covers(time),
            "replicas-differ" or "log-not-applied" or "log-not-applied: entries skipped"
                or MechanismCatalogue.WriteLost or MechanismCatalogue.StaleRead
                when finding.Capture is not null => Lacks(MissedChanges.Raft) && HasItsRows(),
            _ when evidence.MechanismOf(finding).Name == MechanismCatalogue.KeepsFailing =>
                (isOwn || hasLed) && IsAboutKeys(finding),
            _ when finding.Kind == MechanismCatalogue.Unavailable =>
                window.Covers(time) && (isOwn || hasLed || IsNeededForQuorum(time)),
            _ => ExplainsClientResult(finding),
        };

        bool HasItsRows() =>
            isOwn || evidence.Snapshots.Exists(snapshot => snapshot.End >= _led && snapshot.Covers(finding.Node, time));
    }

    private static bool IsAboutKeys(Finding finding) => KeyError().IsMatch(finding.Variant ?? "");

    /// <summary>
    /// The sidecar must lack a change from before the trigger ended: to lack only later ones is another bug. A node
    /// that lacks one change cannot apply those that build on it, so all count then.
    /// </summary>
    private static MissedChanges Inspect(RunEvidence evidence, DiskImage image, TriggerWindow window)
    {
        var file = SidecarFile.Of(image);
        var sidecar = file is null ? null : SidecarReader.Read(file, out _);
        return (file is not null && sidecar is null) || Compare(evidence.Run, sidecar, window.End) == MissedChanges.None
            ? MissedChanges.None
            : Compare(evidence.Run, sidecar, evidence.TimeOfCapture(image.Label));
    }

    /// <summary>Compares a sidecar with the rollout steps that had begun by a moment, and were completed.</summary>
    private static MissedChanges Compare(RunRecord run, Sidecar? sidecar, long time)
    {
        var missed = MissedChanges.None;
        var ends = Period.Steps(run.Timeline).Where(step => step.Begin <= time).Select(step => step.End).ToHashSet();
        var hasRaftCutover = false;
        foreach (var entry in run.Timeline.Where(entry => ends.Contains(entry.Time)))
        {
            if (entry.Data is not RolloutEnded { Result: RolloutResult.Done } step)
                continue;
            hasRaftCutover |= entry.Name == "enable-raft-envelope";
            Add(MissedChanges.StorageKey, step.StorageKey is { } storage && sidecar?.Keys.ContainsKey(storage) != true);
            Add(MissedChanges.RaftKey, hasRaftCutover && step.RaftKey is { } raft
                && sidecar?.Keys.ContainsKey(raft) != true);
            Add(MissedChanges.StorageCutover, entry.Name == "enable-storage-envelope"
                && sidecar?.StorageEnvelopeActive != true);
            Add(MissedChanges.RaftCutover, hasRaftCutover && sidecar?.RaftCutover is null or 0);
        }

        return missed;

        void Add(MissedChanges change, bool isMissing) => missed |= isMissing ? change : MissedChanges.None;
    }

    [GeneratedRegex(
        "unknown key|sidecar|envelope|not bootstrapped|no cipher|\\bKEK\\b|\\bDEK\\b", RegexOptions.None, 60_000)]
    private static partial Regex KeyError();

    private bool IsNeededForQuorum(long time) => evidence.Run.Nodes.Length <= 2 * Absences.Find(evidence.Run, [])
        .Where(absence => absence.Begin <= time && time < absence.End)
        .Select(absence => absence.Node).Union([node], StringComparer.Ordinal).Count();

    private bool Lacks(MissedChanges changes) => (missed & changes) != MissedChanges.None;

    private bool WasWrittenMeanwhile(Finding finding) =>
        evidence.OperationsOf(finding).ToList() is var writes
        && (writes.Count == 0 || (writes.Min(write => write.Time) <= window.Until
            && writes.Max(write => write.Time) + CauseFinder.LogPrecision >= _absentSince));
}
