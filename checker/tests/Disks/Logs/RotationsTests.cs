using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Logs;

internal sealed class RotationsTests
{
    [TestCase(10UL, 0UL, null, null)]
    [TestCase(11UL, 10UL, 10UL, null)]
    [TestCase(20UL, 10UL, 10UL, null)]
    [TestCase(21UL, 20UL, 10UL, 20UL)]
    public void A_key_is_retired_above_the_first_rotation_that_follows_it(ulong index, ulong below, ulong? first, ulong? second)
    {
        var run = Sketch.Run(Sketch.Node("n1", Sketch.Rotate(10, 3), Sketch.Rotate(20, 5)));
        using var keys = new DiskKeys(run);
        var (one, three) = (keys.Ring.Find(1)!, keys.Ring.Find(3)!);

        var rotations = Rotations.Of(run, keys, CommittedLog.Of(run));

        Assert.That((rotations.Retired(one, index)?.Index, rotations.Retired(three, index)?.Index), Is.EqualTo((first, second)));
        Assert.That(rotations.Below(KeyPurpose.Storage, index), Is.EqualTo(below));
        Assert.That((rotations.Brought(one), rotations.Of(three)?.Index), Is.EqualTo((false, 10UL)));
        Assert.That((rotations.First(KeyPurpose.Storage), rotations.Last(KeyPurpose.Storage)?.Index, rotations.First(KeyPurpose.Raft)), Is.EqualTo((10UL, 20UL, 0UL)));
    }

    [Test]
    public void An_earlier_rotation_does_not_retire_a_key_whose_own_rotation_was_compacted_away()
    {
        var run = Sketch.Run(Sketch.Node("n1", Sketch.Rotate(10, 1)));
        using var keys = new DiskKeys(run);

        Assert.That(Rotations.Of(run, keys, CommittedLog.Of(run)).Retired(keys.Ring.Find(3)!, 50), Is.Null);
    }
}
