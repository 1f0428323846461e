using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Harness.Tests.Clusters;

internal sealed class DataFileTests
{
    [TestCase("n1/snap/0000000000000002-0000000000000181.snap", ExpectedResult = 0x181UL)]
    [TestCase("n1-successor/group-1/snap/0000000000000002-00000000000000af.snap", ExpectedResult = 0xafUL)]
    [TestCase("n1/raft-snap/0000000000000002-0000000000000181.snap", ExpectedResult = 0x181UL)]
    [TestCase("n1/group-2/snap/0000000000000002-0000000000000181.snap", ExpectedResult = 0x41UL)]
    [TestCase("n1/snap/0000000000000002-0000000000000181.snap.broken", ExpectedResult = 0x41UL)]
    public ulong The_newest_snapshot_of_the_default_group_is_found_in_a_listing(string path) =>
        DataFile.FindSnapshotIndex(DataFile.Parse(
            $"90 {path}\nfind: 'x': No such file or directory\n90 n1/snap/0000000000000009-0000000000000041.snap\n"));
}
