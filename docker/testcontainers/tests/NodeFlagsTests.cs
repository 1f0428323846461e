using System.Net;

namespace Testcontainers.Elastickv.Tests;

public sealed class NodeFlagsTests
{
    private static readonly NodePlace Second = new("n2", IPAddress.Parse("10.0.0.2"), [("n1", IPAddress.Parse("10.0.0.1")), ("n2", IPAddress.Parse("10.0.0.2"))]);

    [Test]
    public void Node_flags_contain_its_own_address_and_those_of_all_peers() =>
        Assert.That(string.Join(' ', NodeFlags.Of(Second, new ClusterConfiguration { Image = "image" })), Is.EqualTo(
            "--raftId n2 --address 10.0.0.2:50051 --redisAddress 10.0.0.2:6379 --metricsAddress 127.0.0.1:9090"
            + " --raftDataDir /var/lib/elastickv/data/raft"
            + " --raftRedisMap 10.0.0.1:50051=10.0.0.1:6379,10.0.0.2:50051=10.0.0.2:6379"
            + " --raftBootstrapMembers n1=10.0.0.1:50051,n2=10.0.0.2:50051 --raftBootstrap"
            + " --dynamoAddress 10.0.0.2:8000 --raftDynamoMap 10.0.0.1:50051=10.0.0.1:8000,10.0.0.2:50051=10.0.0.2:8000"
            + " --s3Address 10.0.0.2:9000 --raftS3Map 10.0.0.1:50051=10.0.0.1:9000,10.0.0.2:50051=10.0.0.2:9000"
            + " --sqsAddress 10.0.0.2:9324 --raftSqsMap 10.0.0.1:50051=10.0.0.1:9324,10.0.0.2:50051=10.0.0.2:9324"));

    [Test]
    public void Each_of_several_groups_has_a_port_and_a_range() => Assert.That(
        string.Join(' ', NodeFlags.Of(Second, new ClusterConfiguration { Image = "image", Groups = 2 })),
        Does.Contain("10.0.0.1:50052=10.0.0.1:6379").And.Contain(
            "--raftGroups 1=10.0.0.2:50051,2=10.0.0.2:50052"
            + " --raftGroupPeers 1=n1@10.0.0.1:50051,n2@10.0.0.2:50051;2=n1@10.0.0.1:50052,n2@10.0.0.2:50052"
            + " --shardRanges :n=1,n:=2 --raftBootstrap"));

    [Test]
    public void Encryption_adds_its_flags_and_the_users_own_come_last()
    {
        var configuration = new ClusterConfiguration { Image = "image", IsEncrypted = true, Flags = ["--extra"] };

        Assert.That(string.Join(' ', NodeFlags.Of(Second, configuration)), Does.EndWith(" --extra").And.Contain(
            "--encryption-enabled --kekFile /run/elastickv-kek/kek"
            + " --encryptionSidecarPath /var/lib/elastickv/encryption/keys/keys.json"));
    }
}
