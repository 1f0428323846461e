using Elastickv.Jepsen.Harness.Clusters.Links;
using Elastickv.Jepsen.Workloads.Tampering;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

/// <summary>Only elastickv speaks Raft over gRPC, so these frames are built from its contract.</summary>
[TestFixture]
internal sealed class MessageFilterTests
{
    private const ulong AppendType = 3, HeartbeatType = 8;

    private static readonly byte[] Preface = [.. "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"u8], Headers = Frame(1, 1, [0x83]);

    private readonly List<byte> _sent = [];

    [SetUp]
    public void Clear() => _sent.Clear();

    [Test]
    public async Task Appends_wait_from_the_chosen_entry_on_while_heartbeats_pass([Values(1, 7, 1000)] int chunk)
    {
        using var hold = new MessageHold(message =>
            message is PeerMessage.Append append && append.Entries.Any(entry => entry is (false, [5])));
        var (filter, heartbeat) = (CreateFilter(hold), Raft(HeartbeatType, 0));
        byte[] passed = [.. Preface, .. Headers, .. Raft(AppendType, 4)];
        byte[] held = [.. Raft(AppendType, 5), .. Raft(AppendType, 6)];

        foreach (var bytes in passed.Concat(held).Concat(heartbeat).Chunk(chunk))
            await filter.ForwardAsync(bytes, CancellationToken.None);
        Assert.That(_sent, Is.EqualTo(passed.Concat(heartbeat)));

        hold.Dispose();
        await filter.ForwardAsync(Raft(AppendType, 7), CancellationToken.None);
        Assert.That(_sent, Is.EqualTo(passed.Concat(heartbeat).Concat(held).Concat(Raft(AppendType, 7))));
    }

    [Test]
    public async Task The_end_of_a_stream_does_not_overtake_its_held_request()
    {
        using var hold = new MessageHold(message => message is PeerMessage.Request { Body: [] });
        byte[] other = Data(3, [8, 1]);

        await CreateFilter(hold).ForwardAsync(
            (byte[])[.. Preface, .. Headers, .. Data(1, []), .. Frame(0, 1, []), .. other], CancellationToken.None);

        Assert.That(_sent, Is.EqualTo(Preface.Concat(Headers).Concat(other)));
    }

    [Test]
    public async Task A_request_whose_reply_is_held_passes()
    {
        using var hold = new MessageHold(message => message is PeerMessage.Request) { HoldsReply = true };
        var filter = CreateFilter(hold);
        byte[] all = [.. Preface, .. Headers, .. Data(1, [8, 1])];

        await filter.ForwardAsync(all, CancellationToken.None);

        Assert.That(_sent, Is.EqualTo(all));
        Assert.That(filter.Replies.IsCompleted, Is.False);
        hold.Dispose();
        Assert.That(filter.Replies.IsCompleted, Is.True);
    }

    [Test]
    public async Task Another_protocol_passes_unchanged()
    {
        using var hold = new MessageHold(_ => true);
        byte[] all = [.. "EKVS"u8, .. Raft(AppendType, 5), 1];
        var filter = CreateFilter(hold);

        foreach (var bytes in all.Chunk(3))
            await filter.ForwardAsync(bytes, CancellationToken.None);

        Assert.That(_sent, Is.EqualTo(all));
    }

    /// <summary>A wrapped raftpb.Message: type, to, from, term, log term, index and one entry.</summary>
    private static byte[] Raft(ulong type, byte entry) => Data(1, Protobuf.Encode(
        Protobuf.Encode(type, 2UL, 1UL, 4UL, 4UL, 9UL, Protobuf.Encode(0UL, 4UL, 10UL, new[] { entry }))));

    private static byte[] Data(byte stream, byte[] message) =>
        Frame(0, stream, [0, .. ByteEdit.ToBigEndian((ulong)message.Length, 4), .. message]);

    private static byte[] Frame(byte type, byte stream, byte[] payload) =>
        [.. ByteEdit.ToBigEndian((ulong)payload.Length, 3), type, 0, 0, 0, 0, stream, .. payload];

    private MessageFilter CreateFilter(MessageHold hold) => new(() => hold, (bytes, _) =>
    {
        _sent.AddRange(bytes.Span);
        return ValueTask.CompletedTask;
    });
}
