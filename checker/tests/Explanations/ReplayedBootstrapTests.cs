using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Explanations;

/// <summary>The bootstrap is entry 10. n1 starts below it at 20 s.</summary>
internal sealed class ReplayedBootstrapTests
{
    private static readonly Finding Behind =
        new("epoch-behind", "") { Node = "n1", Capture = "kill", Key = "keys.1.local_epoch" };

    [TestCase("n1", 30, 0, true, true)]
    [TestCase("n1", 20, 0, true, false)]
    [TestCase("n1", 5, 0, false, false)]
    [TestCase("n1", 30, 1, false, false)]
    [TestCase("n2", 30, 0, false, false)]
    public void Epoch_0_is_explained_on_that_node_from_its_start_on(
        string node, int captured, int epoch, bool isExcused, bool isSign)
    {
        var context = Apply(node, captured, (ushort)epoch, commit: 10);

        Assert.That((context.Excuses(Behind with { Node = node }), context.HasDiskEvidence), Is.EqualTo((isExcused, isSign)));
        Assert.That(context.Excuses(Behind with { Key = "keys.3.local_epoch" }), Is.False);
    }

    [Test]
    public void An_uncommitted_bootstrap_explains_nothing()
    {
        var context = Apply("n1", 30, 0, commit: 9);

        Assert.That((context.Excuses(Behind), context.Outcome.Declined.Length), Is.EqualTo((false, 1)));
        context.Outcome.Declined.AssertSnapshot();
    }

    private static ExplanationContext Apply(string name, int captured, ushort epoch, ulong commit)
    {
        var node = Sketch.Node(name, Sketch.Entry(10, [4, 1, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 2, .. new byte[8]]));
        node.Epoch = epoch;
        var run = new RunSketch().Event(captured, RunEventKind.Capture, "kill").Event(40, RunEventKind.Healed, "").Log(
            "n1", "2026/01/01 00:00:00 ready",
            "2026/01/01 00:00:20 INFO: newRaft 1 [term: 2, commit: 9, applied: 9, lastindex: 10]").Run;
        return (run with { Disks = [node.CommittedTo(commit).Image("kill"), .. run.Disks] })
            .ApplyEntry(new ReplayedBootstrapExplanation(), Behind);
    }
}
