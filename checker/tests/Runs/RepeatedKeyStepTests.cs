using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Values;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Runs;

internal sealed class RepeatedKeyStepTests
{
    private const string Rotate = "rotate-storage";

    [TestCase(RolloutResult.Done, Verdict.Valid)]
    [TestCase(RolloutResult.NotDone, Verdict.Unknown)]
    public void A_step_must_be_done_as_often_as_it_was_planned(RolloutResult second, Verdict verdict)
    {
        var run = new RunRecord { History = new History([]), Timeline = [.. Step(1, 3), .. Step(2, 5, second), .. Step(3, 6)] };

        Assert.That(new RolloutChecker([Rotate, Rotate, Rotate]).Check(run, default).Verdict, Is.EqualTo(verdict));
    }

    [TestCase(15, false)]
    [TestCase(25, true)]
    public void A_value_may_be_sealed_under_the_key_of_a_rotation_until_the_next_one_is_done(long invoked, bool isLate)
    {
        var write = new Operation { Index = 0, Time = invoked, Process = 0, Type = OperationType.Invoke, Function = "write", Value = OperationValue.Nil };
        var run = Sketch.Run(Sketch.Node("n1")) with { History = new History([write]), Timeline = [.. Step(10, 3), .. Step(20, 5)] };
        using var keys = new DiskKeys(run);

        var retired = new RetiredKeys(run, keys, new Rotations(new CommittedLog()));

        Assert.That(retired.SealedLate(keys.Ring.Find(3)!, new WrittenValue("k", default, Phase.RotatedRaft, 0, 1)), Is.EqualTo(isLate));
    }

    private static RunEvent[] Step(long time, uint key, RolloutResult result = RolloutResult.Done) =>
    [
        new(time, RunEventKind.RolloutBegin, Rotate, [], null),
        RunEvent.Of(time, RunEventKind.RolloutEnd, Rotate, [], new RolloutEnded(result) { StorageKey = key }),
    ];
}
