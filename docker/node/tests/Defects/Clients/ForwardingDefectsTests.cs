using System.Collections.Immutable;
using Elastickv.Node.Defects;
using Elastickv.Node.Redis.Requests;
using Elastickv.Node.Tests.Redis;
using Elastickv.Node.Tests.Redis.Forwarding;

namespace Elastickv.Node.Tests.Defects.Clients;

/// <summary>Retried forwards and bare errors, alone and together.</summary>
public sealed class ForwardingDefectsTests
{
    [TestCase("", 1, "-NOTLEADER connection to leader ")]
    [TestCase("forward-retried", 2, ":2")]
    [TestCase("bare-errors", 1, "-EOF")]
    [TestCase("upstream forward-retried bare-errors", 2, ":2")]
    public async Task Defects_determine_the_retries_and_reply_of_a_write_whose_connection_breaks(
        string defects, int sent, string reply)
    {
        int connections = 0;
        await using var leader = new ScriptedPeer(async (self, stream) =>
        {
            await self.ReadAsync(stream);
            await ScriptedPeer.WriteAsync(stream, "+OK\r\n");
            await self.ReadAsync(stream);
            if (Interlocked.Increment(ref connections) > 1)
                await ScriptedPeer.WriteAsync(stream, ":2\r\n");
        });
        ImmutableArray<string> names = [.. defects.Split(' ', StringSplitOptions.RemoveEmptyEntries)];
        await using var fixture = new ServerFixture { Seams = DefectCatalogue.Plant(names) };
        using RawClient client = await ServerFixture.ConnectAsync(fixture.StartFollower(
            fixture.Group.Member("n2"),
            "n1",
            leader.Address,
            ServerFixture.Options with { LeaderSearch = TimeSpan.FromSeconds(30) }));

        Assert.That(await client.CallAsync("INCR", "k"), Does.StartWith(reply));
        Assert.That(leader.Received, Has.Exactly(sent).EqualTo("INCR k"));
    }

    [TestCase("ERR raft engine: envelope cutover in progress", "raft engine: envelope cutover in progress")]
    [TestCase(
        "ERR dial tcp 127.0.0.1:1: connect: connection refused", "dial tcp 127.0.0.1:1: connect: connection refused")]
    [TestCase("ERR dial tcp 127.0.0.1:1: Connection reset by peer", "EOF")]
    [TestCase("ERR context deadline exceeded: leader 127.0.0.1:1: i/o timeout", "i/o timeout")]
    [TestCase("ERR encryption: unknown key_id: 1", "store: decrypt value: key_id=1: encryption: unknown key_id")]
    [TestCase("ERR unsupported command 'SADD'", "ERR unsupported command 'SADD'")]
    [TestCase(ErrorReplies.LeaderNotFound, "NOTLEADER leader not found")]
    [TestCase(ErrorReplies.Busy, "BUSY server overloaded")]
    public void Errors_have_the_real_texts(string error, string text) =>
        Assert.That(DefectCatalogue.Plant(["bare-errors"]).Protocols.ErrorText(error), Is.EqualTo(text));
}
