using System.Text;
using Elastickv.Node.Consensus;
using Elastickv.Node.Defects;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Redis.Requests;
using Elastickv.Node.Tests.Hosting.Clusters;
using Elastickv.Node.Tests.Redis;

namespace Elastickv.Node.Tests.Defects.Upstream.Clients;

public sealed class AppendLostTests
{
    [Test]
    public async Task Only_a_concurrent_transaction_that_does_not_read_its_append_loses_it()
    {
        await using var cluster = new TestCluster(founders: 1);
        await cluster.StartAllAsync();
        await cluster.LeaderAsync();
        using RawClient client = await RawClient.ConnectAsync(cluster[0].RedisEndPoint);
        await client.CallAsync("RPUSH", "l", "start");
        var gate = new Gate(cluster[0].Consensus);
        IConsensus group = DefectCatalogue.Plant(["U-08"]).Clients(gate);

        await ProposeAsync(group, isMulti: true, "RPUSH l alone");
        var release = new TaskCompletionSource();
        gate.Next = release.Task;
        Task<string> slow = ProposeAsync(group, isMulti: false, "RPUSH l slow");
        await ProposeAsync(group, isMulti: false, "RPUSH l single");
        await ProposeAsync(group, isMulti: true, "RPUSH l read", "LRANGE l 0 -1");
        string acknowledged = await ProposeAsync(group, isMulti: true, "RPUSH l lost");
        await ProposeAsync(group, isMulti: true, "RPUSH l next");
        release.SetResult();
        await slow;

        Assert.That(acknowledged, Is.EqualTo("*1\r\n:5\r\n"));
        Assert.That(
            await client.CallAsync("LRANGE", "l", "0", "-1"),
            Is.EqualTo("*6 $5 start $5 alone $6 single $4 read $4 next $4 slow"));
    }

    private static async Task<string> ProposeAsync(IConsensus group, bool isMulti, params string[] commands)
    {
        ulong now = (ulong)DateTimeOffset.UtcNow.ToUnixTimeMilliseconds() << 16;
        Arguments[] words = [.. commands.Select(command => command.Split(' '))
            .Select(command => new Arguments([.. command.Select(Encoding.ASCII.GetBytes)], command.Length))];
        Applied applied = await group.ProposeAsync(
            ReplicatedRequest.Encode(now, words, isMulti), ProposalKind.User, CancellationToken.None);
        return Encoding.ASCII.GetString(((ReadOnlyMemory<byte>)applied.Reply!).Span);
    }

    private sealed class Gate(IConsensus group) : ConsensusDecorator(group)
    {
        /// <summary>What the next proposal waits for.</summary>
        public Task Next { get; set; } = Task.CompletedTask;

        public override async Task<Applied> ProposeAsync(
            ReadOnlyMemory<byte> payload,
            ProposalKind kind,
            CancellationToken cancellationToken,
            ulong? leadTerm = null)
        {
            (Task wait, Next) = (Next, Task.CompletedTask);
            await wait;
            return await base.ProposeAsync(payload, kind, cancellationToken, leadTerm);
        }
    }
}
