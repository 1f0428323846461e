using Elastickv.Node.Redis;
using Elastickv.Node.Redis.PubSub;

namespace Elastickv.Node.Tests.Redis.PubSub;

public sealed class PubSubTests
{
    [Test]
    public async Task A_message_reaches_the_subscribers_of_every_node_once()
    {
        await using var fixture = new ServerFixture();
        RedisServer first = fixture.Start(fixture.Group.Member("n1"));
        FakeConsensus member = fixture.Group.Member("n2");
        member.Members = [new("n1", "n1:raft", IsLearner: false), new("n2", "n2:raft", IsLearner: false)];
        RedisServer second = fixture.StartFollower(member, "n1", $"{first.LocalEndPoint}");
        using RawClient far = await ServerFixture.ConnectAsync(first), near = await ServerFixture.ConnectAsync(second);
        using RawClient publisher = await ServerFixture.ConnectAsync(second);
        await far.CallAsync("SUBSCRIBE", "c");
        await near.CallAsync("SUBSCRIBE", "c");

        Assert.That(await publisher.CallAsync("PUBLISH", "other", "x"), Is.EqualTo(":0"));
        Assert.That(await publisher.CallAsync("PUBLISH", "c", "m"), Is.EqualTo(":2"));
        foreach (RawClient subscriber in new[] { far, near })
        {
            Assert.That(await subscriber.ReceiveAsync(), Is.EqualTo("*3 $7 message $1 c $1 m"));
            Assert.That(await subscriber.CallAsync("UNSUBSCRIBE"), Is.EqualTo("*3 $11 unsubscribe $1 c :0"));
        }
    }

    [Test]
    public async Task A_disconnected_subscriber_is_removed()
    {
        await using var fixture = new ServerFixture();
        RedisServer server = fixture.Start(fixture.Group.Member("n1"));
        using RawClient subscriber = await ServerFixture.ConnectAsync(server);
        using RawClient publisher = await ServerFixture.ConnectAsync(server);
        await subscriber.CallAsync("SUBSCRIBE", "c");
        await subscriber.CallAsync("QUIT");
        await subscriber.IsClosedAsync();

        Assert.That(await publisher.CallAsync("PUBLISH", "c", "m"), Is.EqualTo(":0"));
    }

    [Test]
    public async Task A_subscriber_that_falls_behind_gets_a_prefix_of_the_messages_and_then_the_end()
    {
        var subscriber = new Subscriber();
        for (int i = 0; i < 2000; i++)
            subscriber.Deliver(BitConverter.GetBytes(i));

        List<byte[]> messages = await subscriber.Messages.ReadAllAsync().ToListAsync();

        Assert.That(messages.Select(message => BitConverter.ToInt32(message)), Is.EqualTo(Enumerable.Range(0, 1024)));
    }
}
