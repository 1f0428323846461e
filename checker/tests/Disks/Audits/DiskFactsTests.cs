using Elastickv.Jepsen.Checker.Disks.Audits;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Audits;

internal sealed class DiskFactsTests
{
    [Test]
    public void Keys_are_counted_once_and_the_last_capture_decides_which_are_active()
    {
        var facts = DiskFacts.Of(Sketch.RunOf(Sketch.Node("n1").WithSidecar("\"storage\": 3", "\"storage\": 1").Image("early"), Sketch.Node("n1").Image("final")));

        Assert.That((facts.Sidecars, facts.WrappedKeys, facts.StorageCutover, facts.RaftCutover), Is.EqualTo((2, 4, 100UL, 200UL)));
        Assert.That(facts.Keys.Select(key => (key.Id, key.IsActive)), Is.EqualTo([(1U, false), (2U, false), (3U, true), (4U, true)]));
    }

    [Test]
    public void Without_sidecars_only_phase_0_is_inferred() => Assert.That(DiskFacts.Of(Sketch.Run(Sketch.Node("n1").WithoutSidecar())).Phases, Is.EqualTo([Phase.Phase0]));

    [Test]
    public void The_first_surviving_rotation_is_ordered_among_the_phases_by_its_index()
    {
        var node = Sketch.Node("n1", Sketch.Rotate(150, 4, term: 1), Sketch.Rotate(150, 3), Sketch.Rotate(250, 4), Sketch.Rotate(260, 5));

        Assert.That(DiskFacts.Of(Sketch.Run(node)).Phases, Is.EqualTo(TestRun.Rollout));
    }

    [TestCase(3, Phase.Phase0, Phase.Phase1, Phase.RotatedStorage, Phase.Phase2)]
    [TestCase(4, Phase.Phase0, Phase.Phase1)]
    [TestCase(4, Phase.RotatedStorage, Phase.Phase2)]
    public void A_rotation_missing_from_the_logs_is_ordered_by_the_canaries_or_else_last(int place, params string[] written)
    {
        var run = Sketch.Run(Sketch.Node("n1")) with { Canaries = [.. written.Select(phase => new Canary(phase, "k", default, Acked: true))] };

        Assert.That(DiskFacts.Of(run).Phases.IndexOf(Phase.RotatedStorage), Is.EqualTo(place));
    }

    [Test]
    public void Keys_of_one_purpose_show_no_rotation_of_the_other() => Assert.That(
        DiskFacts.Of(Sketch.Run(Sketch.Node("n1").WithSidecar("\"raft\",", "\"storage\",").WithSidecar("\"raft\": 4", "\"raft\": 0"))).Phases,
        Is.EqualTo([Phase.Phase0, Phase.Bootstrapped, Phase.Phase1, Phase.Phase2, Phase.RotatedStorage]));

    [Test]
    public void A_version_1_sidecar_implies_phase_1_after_bootstrap_without_a_storage_cutover() => Assert.That(
        DiskFacts.Of(Sketch.Run(Sketch.Node("n1").WithSidecar("\"version\": 2", "\"version\": 1"))).Phases.Take(3), Is.EqualTo([Phase.Phase0, Phase.Bootstrapped, Phase.Phase1]));
}
