using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Registry;

internal sealed class RegistrationTimeTests
{
    [TestCase(5, RunEventKind.NodeStart, "", "n1", true)]
    [TestCase(6, RunEventKind.NodeStart, "", "n1", false)]
    [TestCase(6, RunEventKind.NodeStart, "", "n2", true)]
    [TestCase(6, RunEventKind.RolloutEnd, "", "n2", false)]
    [TestCase(6, RunEventKind.Phase, "", "n2", false)]
    [TestCase(6, RunEventKind.Capture, "early", "n1", true)]
    [TestCase(0, RunEventKind.Note, RunNote.CaptureBegins, "n1", true)]
    [TestCase(1, RunEventKind.Note, RunNote.CaptureBegins, "n1", false)]
    [TestCase(15, RunEventKind.Note, RunNote.CaptureBegins, "n1", false)]
    public void Fifteen_quiet_seconds_before_the_capture_are_enough(int second, string kind, string name, string node, bool isEnough) =>
        Assert.That(WasEnough(At(1, RunEventKind.Healed), At(second, kind, name, node), At(20, RunEventKind.Capture, "final")), Is.EqualTo(isEnough));

    [TestCase(0, "n1", false)]
    [TestCase(1, "n1", true)]
    [TestCase(2, "n2", false)]
    public void Confirmation_by_the_leader_after_healing_is_enough_time_to_register(int second, string node, bool isEnough) => Assert.That(
        WasEnough(At(1, RunEventKind.Healed), At(second, RunEventKind.Note, RunNote.WritersRegistered, node), At(3, RunEventKind.Capture, "final")), Is.EqualTo(isEnough));

    [TestCase(RunEventKind.Healed)]
    [TestCase(RunEventKind.Capture)]
    public void Registration_time_counts_as_enough_without_a_heal_or_capture_event(string kind) => Assert.That(WasEnough(At(1, kind, "final")), Is.True);

    private static RunEvent At(int second, string kind, string name = "", string node = "n1") => new(second * 1_000_000_000L, kind, name, [node], null);

    private static bool WasEnough(params RunEvent[] events)
    {
        var duties = NodeDuties.Of(Sketch.Run() with { Timeline = [.. events] });
        return duties.HadTimeToRegister(new Disk("n1").Image) || duties.WasSeenRegistered("n1");
    }
}
