using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Records.Judging;
using static Elastickv.Jepsen.Harness.Tests.Plans.PlanSample;

namespace Elastickv.Jepsen.Harness.Tests.Records.Judging;

internal sealed class OverlapCheckerTests
{
    [TestCase("rotate-storage", 9, Verdict.Valid)]
    [TestCase("rotate-storage", 11, Verdict.Unknown)]
    [TestCase("again", 11, Verdict.Valid)]
    [TestCase("first", 29, Verdict.Valid)]
    [TestCase("first", 31, Verdict.Unknown)]
    public void A_fault_must_begin_before_the_other_step_ends(string during, long begins, Verdict expected)
    {
        var rotation = Rollout("rotate-storage");
        var plan = Of(
            rotation, rotation with { Id = "again" }, Kill("first", "n1"), Kill("k", "n2", new Trigger { During = during }));
        var run = new RunRecord
        {
            History = new History([]),
            Timeline =
            [
                new RunEvent(10, RunEventKind.RolloutEnd, rotation.Action, [], null),
                new RunEvent(20, RunEventKind.RolloutEnd, rotation.Action, [], null),
                RunEvent.Of(30, RunEventKind.FaultEnd, "kill", [], new FaultEnded("first", null)),
                RunEvent.Of(begins, RunEventKind.FaultBegin, "kill", [], new FaultBegan("k")),
            ],
        };

        var result = new OverlapChecker(plan).Check(run, CancellationToken.None);

        Assert.That((result.Verdict, result.Looked.Keys.Single()), Is.EqualTo((expected, $"k during {during}")));
    }
}
