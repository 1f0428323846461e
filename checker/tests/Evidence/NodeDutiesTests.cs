using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Tests.Fixtures;

namespace Elastickv.Jepsen.Checker.Tests.Evidence;

internal sealed class NodeDutiesTests
{
    private const string CutOff = "the run ended before its faults were healed or its nodes had settled";
    private static readonly DiskImage Final = new("n1", CaptureLabel.Final, []);
    private static readonly RunEvent Healed = new(10, RunEventKind.Healed, "", [], null);

    [Test]
    public void Without_a_timeline_the_last_images_are_at_rest()
    {
        Assert.That(Of().IsSettled(Final), Is.True);
        Assert.That(Of().WhyUnsettled(Final with { Label = "early" }), Does.Contain("not the last"));
        Assert.That(Of().IsAfterHealing(Final with { Label = "early" }), Is.False);
    }

    [Test]
    public void Leftover_or_unhealed_images_are_not_settled()
    {
        var left = Final with { Label = CaptureLabel.LeftBehind };

        Assert.That(NodeDuties.Of(TestRun.Of([left], [])).WhyUnsettled(left), Is.EqualTo(CutOff));
        Assert.That(Of(Healed with { Kind = RunEventKind.Note }).WhyUnsettled(Final), Is.EqualTo(CutOff));
    }

    [TestCase(9, RunEventKind.Capture, "final", "n1", CutOff)]
    [TestCase(9, RunEventKind.Capture, "final", null, CutOff)]
    [TestCase(10, RunEventKind.Capture, "final", "n1", null)]
    [TestCase(9, RunEventKind.Capture, "final", "n2", null)]
    [TestCase(9, RunEventKind.Capture, "early", "n1", null)]
    [TestCase(9, RunEventKind.Note, "final", "n1", null)]
    [TestCase(10, RunEventKind.Note, RunNote.NotCaughtUp, "n1", "the node was still behind its leader")]
    [TestCase(9, RunEventKind.Note, RunNote.NotCaughtUp, "n1", null)]
    [TestCase(11, RunEventKind.Note, RunNote.NotCaughtUp, "n2", null)]
    public void Only_events_on_its_own_node_make_an_image_unsettled(long time, string kind, string name, string? node, string? why) =>
        Assert.That(Of(Healed with { Time = 1 }, new(time, kind, name, node is null ? [] : [node], null), Healed).WhyUnsettled(Final), Is.EqualTo(why));

    [TestCase("n1", null)]
    [TestCase("n2", "the node was not running when all faults were healed")]
    public void A_node_is_settled_only_if_it_was_running_at_healing(string running, string? why) =>
        Assert.That(Of(Healed with { Nodes = [running] }).WhyUnsettled(Final), Is.EqualTo(why));

    private static NodeDuties Of(params RunEvent[] timeline) =>
        NodeDuties.Of(TestRun.Of([Final], []) with { Timeline = [.. timeline] });
}
