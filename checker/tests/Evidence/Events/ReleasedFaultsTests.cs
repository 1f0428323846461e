using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.DataFolders;

namespace Elastickv.Jepsen.Checker.Tests.Evidence.Events;

/// <summary>Old timelines have only the name of a fault, and keep their verdicts by what it did.</summary>
internal sealed class ReleasedFaultsTests
{
    private const FaultActions Cuts = FaultActions.Disconnects, Removes = Cuts | FaultActions.SparesOthers;

    [TestCase(Removes | FaultActions.Pauses, "pause")]
    [TestCase(Removes | FaultActions.Partitions, "partition-halves partition-leader")]
    [TestCase(Cuts | FaultActions.Partitions, "partition-one-way partition-ring")]
    [TestCase(FaultActions.TransfersLeadership, "transfer-leader transfer-back make-leader scatter-leaders")]
    [TestCase(Cuts | FaultActions.TransfersLeadership, "interrupt-transfer corrupt disk-rollback rotate-on-startup")]
    [TestCase(FaultActions.CallsAdmin, "admin-twice admin-misdirected admin-cut-short admin-forged admin-random")]
    [TestCase(FaultActions.CallsAdmin, "admin-early slow-rewrite")]
    [TestCase(Cuts | FaultActions.CallsAdmin, "incapable-member incapable-newcomer")]
    [TestCase(Cuts | FaultActions.FailsWrites, "disk-full write-error")]
    [TestCase(Removes, "kill restart crash-loop kill-all upgrade kill-at-step upgrade-node rollback-node snapshot-lag")]
    [TestCase(Removes, "wipe-sidecar rollback-sidecar forged-sidecar wrong-kek dropped-flags new-kek")]
    [TestCase(Removes, "power-loss torn-write")]
    [TestCase(Cuts, "cold-restore snapshot-restore kill-in-commit kill-catching-up overtake-snapshot")]
    [TestCase(Cuts, "key-service-outage replace-member rename-member learner learner-alone")]
    [TestCase(FaultActions.SparesOthers, "idle rogue-client")]
    [TestCase(FaultActions.StallsDisks, "stall-disk slow-disk")]
    [TestCase(FaultActions.None, "unknown")]
    public void A_released_fault_keeps_its_actions(FaultActions actions, string names) =>
        Assert.That(names.Split(' ').Select(name => ReleasedFaults.Complete(name, null)), Is.All.EqualTo(actions));

    [TestCase("log", ExpectedResult = Place.RaftLog)]
    [TestCase("store", ExpectedResult = Place.Store)]
    [TestCase("snapshots", ExpectedResult = Place.Snapshots)]
    [TestCase("sidecar", ExpectedResult = Place.Sidecar)]
    public Place? The_location_of_a_write_error_comes_from_its_own_note(string part)
    {
        var begin = new RunEvent(5, RunEventKind.FaultBegin, "write-error", ["n1"], "f1");
        var note = begin with { Kind = RunEventKind.Note };
        RunEvent[] others = [begin, note with { Time = 4 }, note with { Name = "other" }, note with { Nodes = ["n2"] }];

        return ReleasedFaults.FindFailingPlace([.. others, note with { Detail = $"writes to its {part} fail" }], begin);
    }
}
