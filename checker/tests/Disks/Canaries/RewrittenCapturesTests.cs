using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Fixtures;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries;

internal sealed class RewrittenCapturesTests
{
    private static readonly RunRecord Run =
        Scans.Run([Scans.NewDisk(label: "a"), Scans.NewDisk(label: "b"), Scans.NewDisk(label: "c")]) with { PhasesReached = [.. TestRun.Rollout, Phase.Rewritten] };

    private static readonly RunEvent Rewritten = new(2, RunEventKind.Phase, Phase.Rewritten, [], null);
    private static readonly RunEvent[] Others =
    [
        new(0, RunEventKind.Phase, Phase.Phase2, [], null),
        new(1, RunEventKind.Capture, "a", [], null), new(2, RunEventKind.Capture, "b", [], null), new(3, RunEventKind.Capture, "c", [], null),
    ];

    [Test]
    public void Captures_after_the_rewrite_phase_count_as_rewritten() => Assert.That(Labels(Run with { Timeline = [.. Others[..2], Rewritten, .. Others[2..]] }), Is.EqualTo("bc"));

    [Test]
    public void Only_the_last_capture_counts_as_rewritten_if_the_timeline_is_incomplete() =>
        Assert.That((Labels(Run with { Timeline = [.. Others] }), Labels(Run with { Timeline = [Rewritten] })), Is.EqualTo(("c", "c")));

    [Test]
    public void No_capture_counts_as_rewritten_without_the_phase_or_without_disks() =>
        Assert.That((Labels(Run with { PhasesReached = [.. TestRun.Rollout] }), Labels(Run with { Disks = [] })), Is.EqualTo(("", "")));

    [TestCase(32, "")]
    [TestCase(24, "24 of the 32 bytes of ")]
    public void An_old_cleartext_value_in_a_rewritten_capture_is_a_leak(int length, string part)
    {
        var run = Scans.Run([new Disk("n1").With("old", Scans.Late[..length])], Scans.Written(Scans.Late, phase: Phase.Phase0));

        Assert.That(Scans.Check(run).Looked["leaks"], Is.Zero);
        Assert.That(
            Scans.Check(run with { PhasesReached = Run.PhasesReached }).Findings.Single().Message,
            Is.EqualTo(part + "a value of key k, written in phase0, is in cleartext in another file of n1, although every old value was rewritten and compacted away"));
    }

    [Test]
    public void Wrapped_keys_are_allowed_in_a_rewritten_capture() =>
        Assert.That(Scans.Check(Run with
        {
            Disks = [new Disk("n1").With("keys.json", RealNode.Sidecar).Image],
            Kek = RealNode.Kek
        }).Findings, Is.Empty);

    private static string Labels(RunRecord run) => string.Concat(Run.Disks.Where(new RewrittenCaptures(run).Contains).Select(image => image.Label));
}
