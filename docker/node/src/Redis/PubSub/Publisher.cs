using Elastickv.Node.Consensus;
using Elastickv.Node.Redis.Configuration;
using Elastickv.Node.Redis.Forwarding;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Redis.Requests;

namespace Elastickv.Node.Redis.PubSub;

/// <summary>
/// PUBLISH: gives a message to the subscribers of this node and of every other member that can be reached. Messages are
/// not stored, and are delivered at most once.
/// </summary>
internal sealed class Publisher(IConsensus consensus, LeaderForwarder forwarder, RedisServerOptions options)
{
    public Subscriptions Subscriptions { get; } = new();

    /// <param name="command">PUBLISH, the channel and the message.</param>
    /// <param name="isForwarded">Whether another node sent it: then it is for this node's subscribers only.</param>
    /// <returns>The number of subscribers that got it.</returns>
    public async Task<long> PublishAsync(Arguments command, bool isForwarded)
    {
        long here = Subscriptions.Deliver(command[1], command[2]);
        if (isForwarded)
            return here;

        GroupStatus status = consensus.Status;
        long[] elsewhere = await Task.WhenAll(status.Members
            .Where(member => member.Id != status.LocalId)
            .Select(member => options.RedisByRaftAddress.GetValueOrDefault(member.Address))
            .OfType<string>()
            .Select(address => SendAsync(address, command)));
        return here + elsewhere.Sum();
    }

    private async Task<long> SendAsync(string address, Arguments command)
    {
        var request = new RoutedRequest([command], IsMulti: false, Read: null, IsForwarded: false);
        RouteOutcome outcome = await forwarder.AttemptAsync(address, request, CancellationToken.None);
        return !outcome.IsError && RespInteger.TryParse(outcome.Reply.Span[1..^2], out long count) ? count : 0;
    }
}
