using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Keys;

internal sealed class DiskKeysTests
{
    [TestCase(false, false, false)]
    [TestCase(false, true, true)]
    [TestCase(true, false, true)]
    public void Sidecars_are_complete_unless_a_node_that_was_not_at_rest_has_none_in_the_end(bool hasSidecar, bool isAtRest, bool areComplete)
    {
        var bare = Sketch.Node("n2").WithoutSidecar();
        var run = Sketch.RunOf(bare.Image("early"), Sketch.Node("n1").Image("final"), (hasSidecar ? Sketch.Node("n2") : bare).Image("final"));

        using var keys = new DiskKeys(run with { Timeline = [new RunEvent(1, RunEventKind.Healed, "", isAtRest ? ["n1", "n2"] : ["n1"], null)] });

        Assert.That((keys.HasSidecars, keys.MayExist(9)), Is.EqualTo((areComplete, !areComplete)));
    }

    [Test]
    public void Without_any_sidecar_every_key_may_exist()
    {
        using var keys = new DiskKeys(Sketch.Run());

        Assert.That(keys.MayExist(9), Is.True);
    }

    [Test]
    public void A_key_is_loaded_from_any_one_sidecar_and_with_the_next_KEK()
    {
        var run = Sketch.Run(Sketch.Node("n1"), Sketch.Node("n2").WithSidecar("\"3\": {", "\"7\": {").WithSidecar("\"storage\": 3", "\"storage\": 7"));

        using var keys = new DiskKeys(run with { Kek = new byte[32], NextKek = run.Kek });

        Assert.That((keys.IsActive(7), keys.IsActive(1), keys.MayExist(7), keys.Ring.Keys.Count), Is.EqualTo((true, false, true, 5)));
    }
}
