using Elastickv.Jepsen.Harness.Clusters.Keys;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Keys;

internal sealed class KeyStateTests
{
    [TestCase(4u, "3,4", true)]
    [TestCase(4u, "1,2,3,4", true)]
    [TestCase(4u, "3,4,5", false)]
    [TestCase(2u, "2,3", false)]
    public void A_state_covers_only_its_own_retirements(uint raft, string keys, bool expected)
    {
        var own = new KeyState(3, 4, HasStorageEnvelope: true, 200, "1,2,3,4");

        Assert.That(own.Covers(own with { Raft = raft, Keys = keys }), Is.EqualTo(expected));
    }
}
