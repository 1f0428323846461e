using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Tests.Fixtures;

namespace Elastickv.Jepsen.Checker.Tests.Evidence;

internal sealed class CaptureMomentsTests
{
    private static readonly DiskImage Early = new("n1", "early", []);

    [TestCase(RunEventKind.Capture, 9, true)]
    [TestCase(RunEventKind.Capture, 10, false)]
    [TestCase(RunEventKind.Note, 9, false)]
    public void A_capture_before_healing_is_during_the_run(string kind, long time, bool expected) =>
        Assert.That(Of(new(time, kind, "early", [], null), new(10, RunEventKind.Healed, "", [], null)).IsDuringTheRun(Early), Is.EqualTo(expected));

    [Test]
    public void Without_healing_every_capture_is_during_the_run() => Assert.That(Of(new RunEvent(99, RunEventKind.Capture, "early", [], null)).IsDuringTheRun(Early), Is.True);

    [Test]
    public void The_last_disk_image_determines_the_last_capture()
    {
        Assert.That((Of().IsLast(Early), Of().IsLast("late")), Is.EqualTo((false, true)));
        Assert.That(new CaptureMoments(TestRun.Of([], [])).IsLast("late"), Is.False);
    }

    private static CaptureMoments Of(params RunEvent[] timeline) => new(TestRun.Of([Early, Early with { Label = "late" }], []) with { Timeline = [.. timeline] });
}
