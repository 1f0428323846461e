using Elastickv.Jepsen.Checker.Disks.Groups;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Audits;

/// <summary>
/// Applies the <see cref="KeyOperationRules"/> to the disks that were captured right after a rewrite, a rewrap or a
/// retirement. On the final disks, it looks for former keys in the sidecars and in other files.
/// </summary>
internal sealed class KeyOperationChecker : IChecker
{
    public const string Title = "key-operations";

    public string Name => Title;

    /// <summary>Checks whether the timeline has a rewrite, a rewrap or a retirement to check.</summary>
    public static bool AppliesTo(IEnumerable<RunEvent> timeline)
    {
        var isListed = false;
        foreach (var entry in timeline)
        {
            isListed |= entry.Data is KeysListed;
            if (entry.Data is KeyOperationCaptured || (isListed && IsDone(entry)))
                return true;
        }

        return false;

        static bool IsDone(RunEvent end) => end.Data is RolloutEnded { Result: RolloutResult.Done }
            && (end.Name == KekRotation.Step || end.Name.StartsWith(KeyRetirement.Step, StringComparison.Ordinal));
    }

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var notes = new AuditNotes(Name, run.ListsAllFindings);
        using var keys = new DiskKeys(run);
        var operations = run.Timeline.Where(entry => entry.Data is KeyOperationCaptured).ToList();
        foreach (var entry in operations)
        {
            var operation = (KeyOperationCaptured)entry.Data!;
            var images = run.Disks.Where(disk => disk.Label == operation.Label && entry.Nodes.Contains(disk.Node));
            foreach (var image in images)
            {
                cancellationToken.ThrowIfCancellationRequested();
                notes.Count("disks");
                if (CreateRules(image, entry.Time) is { } rules)
                    CheckOperation(rules, operation, KekRotation.IsPrepared(run, entry.Time), keys);
                else
                    notes.Doubt(KeyOperationRules.DescribeUnread(image, "sidecar"));
            }
        }

        foreach (var image in run.Disks.Where(disk => disk.Label == CaptureLabel.Final))
        {
            cancellationToken.ThrowIfCancellationRequested();
            notes.Count("final-disks");
            CreateRules(image, time: null)?.CheckCopies(keys.History.Retired, namesAllowed: true);
        }

        KeptKeys.Find(new RaftGroups(run).DefaultRun).ForEach(notes.Violation);
        if (notes.Counted(operations.Count > 0 ? "disks" : "final-disks") == 0)
            notes.Doubt(new Finding(
                EvidenceKinds.NoDisk, "no disk was captured after a rewrite, a rewrap or a retirement"));
        var unseen = operations.GroupBy(entry => entry.Name, StringComparer.Ordinal)
            .Where(same => same.All(entry => entry.Nodes.IsEmpty))
            .Select(same => new Untested(UntestedReason.NotReached, same.Key, "no disk could be captured after it"));
        var result = notes.Result();
        return result with { NotTested = [.. result.NotTested, .. unseen] };

        KeyOperationRules? CreateRules(DiskImage image, long? time) => keys.SidecarOf(image) is { } sidecar
            ? new(run with { Disks = [image] }, sidecar, keys.History.Wraps, notes) { Time = time }
            : null;
    }

    private static void CheckOperation(
        KeyOperationRules rules, KeyOperationCaptured operation, bool hasNextKek, DiskKeys keys)
    {
        if (operation.Promise == KeyPromise.Rewrapped)
            rules.CheckRewrap(hasNextKek);
        else if (operation.Key is { } retired)
            rules.CheckRetirement(retired);
        else
            rules.CheckRewrite();
        rules.CheckCopies(keys.History.Retired, namesAllowed: false);
    }
}
