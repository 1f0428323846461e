using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Tests.Fakes;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Keys;

internal class SidecarRebuildTests
{
    private static readonly MemoryCluster.MemorySidecar Leaders = new(38, Storage: 1, Raft: 2, StorageEnvelope: true, RaftCutover: 38);

    [Test]
    public void A_rebuilt_sidecar_has_the_leader_index_and_the_highest_used_epoch_of_each_key()
    {
        var registered = new Dictionary<uint, uint> { [1] = 5, [2] = 1 };

        var rebuilt = SidecarContent.Parse(
            SidecarRebuild.Create(Leaders.ToBytes(epoch: 9), Leaders.ToBytes(epoch: 3), registered))!;

        Assert.That((rebuilt.RaftAppliedIndex, rebuilt.RaftCutover), Is.EqualTo((38UL, 38UL)));
        Assert.That(rebuilt.Keys.Values.Select(key => (int)key.LocalEpoch), Is.EqualTo([5, 3]));
    }

    [Test]
    public void No_sidecar_is_rebuilt_for_a_node_that_missed_a_rollout_step() =>
        Assert.That(
            SidecarRebuild.Create(
                Leaders.ToBytes(),
                (Leaders with { RaftCutover = 0 }).ToBytes(),
                new Dictionary<uint, uint>()),
            Is.Null);
}
