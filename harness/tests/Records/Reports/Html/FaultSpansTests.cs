using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Records.Reports.Html;
using Elastickv.Jepsen.Harness.Tests.Fakes;
using Elastickv.Jepsen.Harness.Tests.Plans;

namespace Elastickv.Jepsen.Harness.Tests.Records.Reports.Html;

internal class FaultSpansTests
{
    [Test]
    public void A_killed_node_is_down_until_it_is_started() => Assert.That(Of([.. PageTimeline.Events]), Does.Contain(new NodeSpan("n2", NodeSpanState.Down, 2, 3, "kill")));

    [Test]
    public void A_node_that_resumes_without_a_restart_is_shown_as_paused() => Assert.That(
        Of(PageTimeline.At(2, RunEventKind.FaultBegin, "kill", "n2", "f1"), PageTimeline.At(4, RunEventKind.FaultEnd, "kill", "n2", "f1: back")),
        Is.EqualTo(new[] { new NodeSpan("n2", NodeSpanState.Paused, 2, 4, "kill") }));

    [Test]
    public void A_fault_that_leaves_its_node_running_is_shown_as_hindered() => Assert.That(
        FaultSpans.Of(
            [PageTimeline.At(2, RunEventKind.FaultBegin, "delay", "n2", "f1"), PageTimeline.At(4, RunEventKind.FaultEnd, "delay", "n2", "f1")],
            PlanSample.Of(PlanSample.Begin("f1", new FakeDelay(), "n2")),
            []),
        Is.EqualTo(new[] { new NodeSpan("n2", NodeSpanState.Hindered, 2, 4, "delay") }));

    [Test]
    public void A_node_that_exited_unexpectedly_is_halted_until_its_next_start() => Assert.That(
        Of(PageTimeline.At(2, RunEventKind.NodeExit, "unrequested", "n1"), PageTimeline.At(3, RunEventKind.NodeStart, "restart", "n2"), PageTimeline.At(5, RunEventKind.NodeStart, "restart", "n1")),
        Is.EqualTo(new[] { new NodeSpan("n1", NodeSpanState.Halted, 2, 5, "halted") }));

    [Test]
    public void A_node_that_refused_to_start_stays_halted_to_the_end() => Assert.That(
        Of(PageTimeline.At(2, RunEventKind.NodeStart, "restart", "n1", StartOutcome.Refused + "exit 1")),
        Is.EqualTo(new[] { new NodeSpan("n1", NodeSpanState.Halted, 2, null, "refused to start") }));

    [Test]
    public void A_refusal_that_is_no_violation_is_not_shown_as_one() => Assert.That(
        Of(PageTimeline.At(2, RunEventKind.NodeStart, "restart", "n3", StartOutcome.Refused + "exit 1")).Single().State,
        Is.EqualTo(NodeSpanState.Refused));

    private static IEnumerable<NodeSpan> Of(params RunEvent[] timeline) => FaultSpans.Of(
        [.. timeline],
        PlanSample.Of(PlanSample.Kill("f1", "n2")),
        [new("died", "") { Node = "n1", Time = 2_000_000_000 }]);
}
