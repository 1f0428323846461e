using Elastickv.Jepsen.Checker.Disks.Sidecars;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Sidecars;

internal sealed class SidecarFindingTests
{
    [Test]
    public void No_sidecar_on_any_disk_is_inconclusive() =>
        Assert.That(Told(Sketch.Run(Sketch.Node("n1").WithoutSidecar())), Is.EqualTo(["no-sidecar? no disk has a sidecar, although keys were bootstrapped"]));

    [Test]
    public void A_missing_sidecar_is_a_violation_and_a_missing_KEK_is_inconclusive() => Assert.That(
        Told(Sketch.Run(Sketch.Node("n1"), Sketch.Node("n2").WithoutSidecar()) with { Kek = default }),
        Is.EqualTo(["sidecar-missing: n2 has no sidecar, although keys were bootstrapped", "no-kek? the data keys cannot be unwrapped without the KEK"]));

    [Test]
    public void Two_candidate_sidecars_are_reported_as_ambiguous() => Assert.That(
        Told(Sketch.RunOf(new Disk("n1").With("a/keys.json", []).With("b/keys.json", []).Image)),
        Is.EqualTo(["sidecar-ambiguous? n1 has several files that could be its sidecar, so none was used: a/keys.json, b/keys.json"]));

    [TestCase(3, "sidecar-version? the sidecar of n1 has a newer version than this suite can read: version 3 is not 1 or 2 [version]")]
    [TestCase(0, "sidecar-illegal: the sidecar of n1 cannot be read: version 0 is not 1 or 2")]
    public void An_unknown_sidecar_version_is_a_violation_unless_it_is_newer(int version, string told) =>
        Assert.That(Told(Sketch.Run(Sketch.Node("n1").WithSidecar("\"version\": 2", $"\"version\": {version}"))), Is.EqualTo([told]));

    [Test]
    public void A_wrong_file_mode_and_a_key_that_cannot_be_unwrapped_are_reported() => Assert.That(
        Told(Sketch.RunOf(new DiskImage("n1", "final", [ForgedSidecar.Of("n1").File with { Mode = UnixFileMode.UserRead }])) with { Kek = new byte[32] })[..2],
        Is.EqualTo(["sidecar-mode: the sidecar of n1 has file mode 400 instead of 600", "key-unwrap: key 1 in the sidecar of n1 cannot be unwrapped with the KEK [keys.1]"]));

    [Test]
    public void A_sidecar_that_contradicts_the_log_is_reported() => Assert.That(
        Told(Sketch.Run(Sketch.Node("n1", Sketch.Rotate(302, 3)))),
        Is.EqualTo(["sidecar-not-as-logged: the sidecar of n1 has applied index 301, but the log has a later key change at index 302 [raft_applied_index]"]));

    [Test]
    public void Nodes_that_are_unsettled_for_the_same_reason_share_one_finding()
    {
        var run = Sketch.Run(Sketch.Node("n1"), Sketch.Node("n2")) with { Timeline = [new RunEvent(1, RunEventKind.Healed, "", ["n3"], null)] };

        Assert.That(Told(run), Is.EqualTo(["not-at-rest? the sidecar of n1 and n2 was not compared with the others: the node was not running when all faults were healed"]));
        Assert.That(new SidecarChecker().Check(run, CancellationToken.None).Looked["nodes"], Is.EqualTo(2));
    }

    [TestCase(5, true)]
    [TestCase(6, false)]
    public void Epochs_may_fall_only_if_the_sidecar_was_taken_away_after_that_capture(long tampered, bool isFound)
    {
        var run = Sketch.RunOf(Sketch.Node("n1").WithSidecar("epoch\": 1", "epoch\": 2").Image("early"), Sketch.Node("n1").Image("final"));
        static RunEvent At(long time, string kind, string name = "") => new(time, kind, name, ["n1"], null);
        RunEvent[] events = [At(1, RunEventKind.Capture, "first"), At(5, RunEventKind.Capture, "early"), At(tampered, RunEventKind.Tampered), At(9, RunEventKind.Healed)];

        Assert.That(Told(run with { Timeline = [.. events] }), Has.Exactly(isFound ? 4 : 0).StartsWith("sidecar-fell"));
    }

    private static string[] Told(RunRecord run) => new SidecarChecker().Check(run with { PhasesReached = [Phase.Bootstrapped] }, CancellationToken.None).Findings
        .Select(found => found.Key is null ? found : found with { Message = $"{found.Message} [{found.Key}]" }).Said();
}
