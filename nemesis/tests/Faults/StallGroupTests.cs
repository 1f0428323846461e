using Elastickv.Jepsen.Harness.Tests.Plans;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Tests.Faults;

internal sealed class StallGroupTests
{
    [TestCase(20UL, 20UL, 15UL, ExpectedResult = 5)]
    [TestCase(20UL, 21UL, 15UL, ExpectedResult = 0)]
    [TestCase(20UL, 20UL, 10UL, ExpectedResult = 0)]
    [TestCase(20UL, 20UL, null, ExpectedResult = 0)]
    [TestCase(null, null, 15UL, ExpectedResult = 0)]
    public long A_stall_counts_if_only_other_groups_commit(ulong? before, ulong? after, ulong? other) =>
        new StallGroup { RaftGroup = 2 }.CountEntriesElsewhere([10, before], [other, after]);

    [TestCase(3, 3, ExpectedResult = true)]
    [TestCase(3, 2, ExpectedResult = false)]
    [TestCase(1, 3, ExpectedResult = false)]
    public bool A_stall_needs_its_group_and_peers(int nodes, int groups) =>
        new StallGroup { RaftGroup = 3 }.ObstacleWith(PlanSample.Settings with { Nodes = nodes, Groups = groups })
            is null;
}
