using System.Buffers;
using System.Net;
using System.Net.Sockets;
using Elastickv.Jepsen.Harness.Tests;
using Elastickv.Node.Consensus;
using Elastickv.Node.Raft;
using Elastickv.Node.Tests.Hosting.Clusters;
using Elastickv.Node.Transport.Peers;

namespace Elastickv.Node.Tests.Transport.Peers;

public class PeerSenderTests
{
    private static readonly PeerHello Hello = new(PeerHello.Messages, 1, 2, 2000);

    [Test]
    public async Task After_the_peer_went_away_the_first_message_is_not_lost_on_a_dead_stream()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        await using var sender = new PeerSender($"{listener.LocalEndpoint}", Hello, () => { }, new RaftCounters());
        using (await AcceptAsync(listener))
        {
            // The peer dies while nobody has anything to tell it.
        }

        using var second = await AcceptAsync(listener);
        sender.Send(new Message { Type = MessageType.Vote, From = 1, To = 2, Term = 3 });

        var length = new byte[MessageCodec.LengthSize];
        await using var stream = new NetworkStream(second);
        await stream.ReadExactlyAsync(length);
        Assert.That(length, Is.Not.All.Zero);
    }

    [Test]
    [Category("Slow")]
    public async Task A_stalled_stream_is_replaced_by_a_new_connection()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Server.ReceiveBufferSize = 1;
        listener.Start();
        await using var sender = new PeerSender($"{listener.LocalEndpoint}", Hello, () => { }, new RaftCounters());
        using var silent = await AcceptAsync(listener);

        // More than the peer takes without reading, and less than the kernel takes from the sender.
        sender.Send(new Message { Type = MessageType.Append, From = 1, To = 2, Term = 3, Entries = [new Entry(3, 1, EntryType.Normal, new byte[16 * 1024])] });

        using var second = await AcceptAsync(listener).WaitAsync(PeerConnection.Limit * 10);
    }

    [Test]
    public async Task Messages_for_a_peer_that_is_not_there_are_counted_as_dropped()
    {
        using var closed = new ServerPort();
        var counters = new RaftCounters();
        await using var sender = new PeerSender($"{closed.Address}", Hello, () => { }, counters);
        for (var i = 0; i < 3; i++)
            sender.Send(new Message { Type = MessageType.Heartbeat, From = 1, To = 2, Term = 3 });

        await TestCluster.UntilAsync(() => counters.DroppedMessages == 3, "all dropped");
        Assert.That(counters.BrokenStreams, Is.GreaterThan(0));
    }

    [Test]
    public async Task A_heartbeat_that_waited_for_the_connection_is_dropped()
    {
        using var port = new ServerPort();
        var address = port.Address;
        var counters = new RaftCounters();
        await using var sender = new PeerSender($"{address}", Hello, () => { }, counters);
        await TestCluster.UntilAsync(() => counters.BrokenStreams >= 5, "a long backoff");
        sender.Send(new Message { Type = MessageType.Heartbeat, From = 1, To = 2, Term = 3, Commit = 90 });
        await Task.Delay(200);
        using var listener = new TcpListener(address);
        listener.Start();
        using var wipedPeer = await AcceptAsync(listener);
        sender.Send(new Message { Type = MessageType.Vote, From = 1, To = 2, Term = 4 });

        var received = new byte[256];
        var input = new ReadOnlySequence<byte>(received, 0, await wipedPeer.ReceiveAsync(received));
        Assert.That(MessageCodec.TryTakeFrame(ref input, out var body), Is.True);
        Assert.That(MessageCodec.Read(body, 1, 2).Type, Is.EqualTo(MessageType.Vote));
    }

    /// <summary>Takes a stream and its head.</summary>
    private static async Task<Socket> AcceptAsync(TcpListener listener)
    {
        var connection = await listener.AcceptSocketAsync();
        var head = new byte[PeerHello.Size];
        await using var stream = new NetworkStream(connection);
        await stream.ReadExactlyAsync(head);
        Assert.That(head, Is.EqualTo(Hello.Encode()));
        return connection;
    }
}
