using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Audits;

/// <summary>
/// Finds the retired keys in final sidecars. Their node has skipped the retirement by snapshot, or else did not store
/// it or has brought the key back.
/// </summary>
internal static class KeptKeys
{
    /// <param name="run">The default Raft group's share of the disks.</param>
    public static List<Finding> Find(RunRecord run)
    {
        using var keys = new DiskKeys(run);
        var (logged, duties) = (Retirements.FindCommitted(run, keys), NodeDuties.Of(run));
        var findings = new List<Finding>();
        foreach (var image in run.Disks.Where(image => image.Label == CaptureLabel.Final))
        {
            var events = run.Timeline.Where(entry => entry.Nodes.Contains(image.Node)).ToList();
            if (!duties.OwnsSidecar(image) && events.Exists(entry => entry.Kind == RunEventKind.Tampered))
                continue;
            foreach (var key in keys.SidecarOf(image)?.Keys.Keys.Where(keys.IsRetired) ?? [])
            {
                var isSkipped = logged.TryGetValue(key, out var index)
                    ? index <= LiveData.Of(image).Snapshot?.Index
                        && !KeyEntries.Of(image, keys).All.Exists(entry => entry.Index == index)
                    : duties.IsSettled(image) && events.Exists(entry =>
                        entry.Data is SnapshotInstalled or RaftObserved { Change: RaftChange.SnapshotInstalled });
                if (isSkipped && !run.Disks.All(other => keys.IsListed(other, key)))
                    findings.Add(Describe(KeyStateKinds.RetirementMissed, image, key, ", retired before its snapshot"));
                else if (duties.IsSettled(image) && StaysRetired(run, key))
                    findings.Add(Describe(KeyStateKinds.RetiredKeyKept, image, key, " after its retirement"));
            }
        }

        return findings;
    }

    /// <summary>Checks whether a key's retirement was acknowledged, and no later step has used its id again.</summary>
    private static bool StaysRetired(RunRecord run, uint key) => run.Timeline.Select(entry => entry.Data)
        .LastOrDefault(data => (data as KeyOperationCaptured)?.Key == key
            || (data is RolloutEnded step && (step.StorageKey == key || step.RaftKey == key))) is KeyOperationCaptured;

    private static Finding Describe(string kind, DiskImage image, uint key, string why) =>
        new(kind, $"{image.Node} still lists key {key}{why}")
        {
            Node = image.Node,
            Capture = image.Label,
            File = SidecarFile.Of(image)!.Path,
        };
}
