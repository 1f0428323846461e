using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// Determines which findings follow from the key changes that a node missed, until its repair. For example, a missed
/// rotation explains use of the old key, but not cleartext.
/// </summary>
internal sealed partial class NodeWithoutKeys(
    RunEvidence evidence, string node, TriggerWindow window, MissedChanges missed)
{
    /// <summary>
    /// The time the node first became leader without its keys, after which its entries and snapshots reach other nodes.
    /// Null if never.
    /// </summary>
    private readonly long? _firstLedAt = FindFirstLead(evidence, node, window);

    /// <summary>
    /// When the node's last fault began, before the known bug was triggered. The node applies all later writes without
    /// the keys.
    /// </summary>
    private readonly long _absentSince = Period.Faults(evidence.Run.Timeline)
        .LastOrDefault(fault => fault.Begin <= window.End && fault.Nodes.Contains(node))?.Begin ?? long.MinValue;

    public string Node => node;

    public bool CannotServeAtEnd => window.Until == long.MaxValue;

    /// <summary>
    /// Finds the encryption key changes that a node missed after a known bug was triggered. Returns null if the
    /// evidence shows none.
    /// </summary>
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
    /// Checks whether this node's missing keys explain a halt. Either this node could not apply an entry, or another
    /// node rejected this node's cleartext proposal.
    /// </summary>
    public bool ExplainsStop(Finding stop) => stop.Frames.IsEmpty && (stop.Node == node
        ? window.Covers(evidence.TimeOf(stop)) && IsAboutKeys(stop) && !DecryptionFailures.IsCorruption(stop.Variant!)
        : Lacks(MissedChanges.RaftCutover) && evidence.TimeOf(stop) >= _firstLedAt && IsAboutKeys(stop));

    /// <summary>
    /// Checks whether a client-visible anomaly may come from this node leading after it skipped entries that it could
    /// not decrypt.
    /// </summary>
    public bool ExplainsClientResult(Finding finding) => Lacks(MissedChanges.Raft)
        && finding.Capture is null
        && evidence.MechanismOf(finding).Scope == MechanismScope.Key
        && evidence.TimeOf(finding) >= _firstLedAt;

    public bool Explains(Finding finding)
    {
        var time = evidence.TimeOf(finding);
        var isOwn = (finding.Node == node || finding.OtherNode == node) && time >= window.Begin;
        var hasLed = time >= _firstLedAt;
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
            "retirement-missed" => Lacks(MissedChanges.Cleanup) && isOwn && window.Covers(time),
            "snapshot-header" => Lacks(MissedChanges.RaftCutover) && isOwn,
            "registry-missing" or "registry-lost" => isOwn && window.Covers(time),
            "replicas-differ" or "log-not-applied" or "log-not-applied: entries skipped"
                or MechanismCatalogue.WriteLost or MechanismCatalogue.StaleRead
                when finding.Capture is not null => Lacks(MissedChanges.Raft) && HasItsRows(),
            _ when evidence.MechanismOf(finding).Name == MechanismCatalogue.KeepsFailing =>
                (isOwn || hasLed) && IsAboutKeys(finding),
            _ when finding.Kind == RunKinds.DecryptionFailed => finding.Variant == DecryptionSigns.UnknownKey
                && (isOwn || hasLed) && time - CauseFinder.LogPrecision <= window.Until,
            _ when finding.Kind == MechanismCatalogue.Unavailable =>
                window.Covers(time) && (isOwn || hasLed || IsNeededForQuorum(time)),
            _ => ExplainsClientResult(finding),
        };

        bool HasItsRows() =>
            isOwn || evidence.Snapshots.Exists(snapshot => snapshot.End >= _firstLedAt && snapshot.Covers(finding.Node, time));
    }

    /// <summary>
    /// Also reads the node's log, since polling misses a leader that is paused whenever it is asked.
    /// </summary>
    private static long? FindFirstLead(RunEvidence evidence, string node, TriggerWindow window) => evidence.Logs
        .ReadLines(node)
        .Where(line => line.Time is { } time && window.Covers(time))
        .Where(line => line.Text.Contains(LogLines.BecameLeader, StringComparison.Ordinal))
        .Select(line => line.Time - Parameters.ToNanoseconds(1))
        .Append(evidence.Leadership.FindFirstLead(node, window.Begin, window.Until))
        .Min();

    private static bool IsAboutKeys(Finding finding) => KeyError().IsMatch(finding.Variant ?? "");

    /// <summary>
    /// Returns the key changes missing from a captured sidecar. Returns none if they all began after the known bug's
    /// trigger ended, which points to another bug.
    /// </summary>
    private static MissedChanges Inspect(RunEvidence evidence, DiskImage image, TriggerWindow window)
    {
        var file = SidecarFile.Of(image);
        var sidecar = file is null ? null : SidecarReader.Read(file, out _);
        return (file is not null && sidecar is null) || Compare(evidence.Run, sidecar, window.End) == MissedChanges.None
            ? MissedChanges.None
            : Compare(evidence.Run, sidecar, evidence.TimeOfCapture(image.Label));
    }

    /// <summary>
    /// Returns the changes that a sidecar lacks, among the successful rollout steps begun by <c>time</c>.
    /// </summary>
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
            Add(MissedChanges.Cleanup, sidecar is not null && KeepsFormerKeys(run, sidecar, entry));
        }

        return missed;

        void Add(MissedChanges change, bool isMissing) => missed |= isMissing ? change : MissedChanges.None;
    }

    private static bool KeepsFormerKeys(RunRecord run, Sidecar sidecar, RunEvent step)
    {
        if (step.Name == KekRotation.Step && KekRotation.IsPrepared(run, step.Time))
            return sidecar.Keys.Values.All(key => KeyWrap.Unwrap(run.NextKek.Span, key.Wrapped.Span) is null);
        if (!step.Name.StartsWith(KeyRetirement.Step, StringComparison.Ordinal))
            return false;
        using var keys = new DiskKeys(run);
        return sidecar.Keys.Keys.Any(keys.IsRetired);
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
