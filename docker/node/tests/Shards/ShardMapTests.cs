using System.Text;
using Elastickv.Node.Configuration;
using Elastickv.Node.Redis.Data;
using Elastickv.Node.Shards;

namespace Elastickv.Node.Tests.Shards;

public sealed class ShardMapTests
{
    private static readonly ShardMap Map =
        new(Read("--shardRanges", ":!ddb|route|table|b=1,!ddb|route|table|b:h=2,h:=3").Ranges);

    [TestCase("a", 2UL)]
    [TestCase("h", 3UL)]
    [TestCase(" ", 1UL)]
    public void Every_row_of_a_redis_key_is_in_the_group_of_that_key(string name, ulong group)
    {
        var key = Encoding.ASCII.GetBytes(name);
        byte[][] rows =
        [
            KeyLayout.String(key, default).ToArray(), KeyLayout.Ttl(key, default)
                .ToArray(), KeyLayout.ListMeta(key, default).ToArray(),
            KeyLayout.ListItem(key, -1, default).ToArray(), KeyLayout.ListDeltas(key), KeyLayout.HashField(key, "z"u8),
            KeyLayout.HashMeta(key), KeyLayout.SetMember(key, "z"u8), KeyLayout.SortedSetScore(key, "z"u8), KeyLayout.StreamMeta(key),
        ];

        Assert.That(rows.Select(row => Map.GroupOf(row)), Is.All.EqualTo(group));
        Assert.That(Map.GroupsUnder(KeyLayout.HashField(key, default)), Is.EqualTo((ulong[])[group]));
    }

    [Test]
    public void A_scan_of_all_strings_needs_every_group() =>
        Assert.That(Map.GroupsUnder("!redis|str|"u8), Is.EqualTo((ulong[])[1, 2, 3]));

    [TestCase("a", 1UL)]
    [TestCase("t", 2UL)]
    public void A_table_is_placed_by_its_name_in_base64(string table, ulong group)
    {
        Assert.That(Map.GroupOf(Encoding.ASCII.GetBytes($"!ddb|table|{table}")), Is.EqualTo(group));
        Assert.That(Map.GroupOf(Encoding.ASCII.GetBytes($"!ddb|item|\0\0\0\u0001{table}key")), Is.EqualTo(group));
    }

    [Test]
    public void Each_group_has_its_own_folder_and_address() => Assert.That(
        Read().PerGroup.Select(group => (group.DataDirectory, group.Address, group.IsDefaultGroup)),
        Is.EqualTo(new[] { ("data/n1/group-1", "a:1", true), ("data/n1/group-2", "a:2", false), ("data/n1/group-3", "a:3", false) }));

    [TestCase("--shardRanges", ":h=1,i:=2", "cover every key")]
    [TestCase("--shardRanges", ":=4", "unknown group 4")]
    [TestCase("--raftGroupPeers", "1=n1@a:1", "must include every raft group")]
    [TestCase("--raftGroupPeers", "1=n1@a:1;2=n1@a:2;3=n1@a:9", "local address must match")]
    [TestCase("--raftJoinMembers", "n1=a:1,n2=b:1", "requires exactly one raft group")]
    [TestCase("--raftGroups", "one=a:1", "invalid raftGroups entry")]
    public void Contradicting_flags_are_refused(string flag, string value, string reason) =>
        Assert.That(() => Read(flag, value), Throws.TypeOf<RefusalException>().With.Message.Contains(reason));

    private static NodeOptions Read(params string[] flags) =>
        NodeOptionsReader.Read(["--raftId", "n1", "--raftGroups", "3=a:3,1=a:1,2=a:2", .. flags], _ => null);
}
