using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Tests.Fakes;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Keys;

public class SidecarRebuildTests
{
    private static readonly MemoryCluster.MemorySidecar Leaders = new(38, Storage: 1, Raft: 2, StorageEnvelope: true, RaftCutover: 38);

    [Test]
    public void It_has_the_leaders_index_and_for_each_key_the_highest_epoch_that_the_node_used()
    {
        var registered = new Dictionary<uint, uint> { [1] = 5, [2] = 1 };

        var rebuilt = SidecarContent.Parse(
            SidecarRebuild.Create(Leaders.ToBytes(epoch: 9), Leaders.ToBytes(epoch: 3), registered, applied: 66))!;

        Assert.That((rebuilt.RaftAppliedIndex, rebuilt.RaftCutover), Is.EqualTo((66UL, 38UL)));
        Assert.That(rebuilt.Keys.Values.Select(key => (int)key.LocalEpoch), Is.EqualTo([5, 3]));
    }

    [Test]
    public void A_node_that_missed_a_step_gets_none() =>
        Assert.That(
            SidecarRebuild.Create(
                Leaders.ToBytes(),
                (Leaders with { RaftCutover = 0 }).ToBytes(),
                new Dictionary<uint, uint>(),
                66),
            Is.Null);
}
