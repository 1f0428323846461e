using Elastickv.Node.Consensus;
using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Configuration;
using Elastickv.Node.Redis.Dialects;
using Elastickv.Node.Redis.Forwarding;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Redis.Requests;

namespace Elastickv.Node.Redis.Routing;

/// <summary>
/// Executes a request locally or forwards it to the leader (spec §13.2). Retries only while the request has definitely
/// had no effect.
/// </summary>
internal sealed class CommandRouter(
    IConsensus consensus,
    LocalLeader local,
    LeaderForwarder forwarder,
    RedisServerOptions options,
    RedisDialect dialect,
    TimeProvider time,
    CancellationToken stopping)
{
    /// <summary>The concurrency limit for expensive commands, whether routed or read locally.</summary>
    public HeavySlots Slots { get; } = new(options.HeavyCommandSlots);

    public GroupStatus Status => consensus.Status;

    /// <summary>Checks whether the leader is another node that is missing from the given address map.</summary>
    public bool IsLeaderMissingFrom(IReadOnlyDictionary<string, string>? leaderMap) =>
        Status is { IsLeader: false, LeaderAddress: { Length: > 0 } leader } && leaderMap?.ContainsKey(leader) != true;

    public async Task<RouteOutcome> RouteAsync(RoutedRequest request)
    {
        if (options.Shards is { } shards && dialect.FindGroupError(request, shards.GroupOfKey) is { } refusal)
            return RouteOutcome.Failed(refusal);

        // A transaction takes its slot at the leader only.
        bool isHeavy = (!request.IsMulti || Status.IsLeader)
            && request.Commands.Any(command => CommandTable.Find(command[0]) is { } spec && dialect.IsHeavy(spec));
        if (isHeavy && !Slots.TryTake())
            return RouteOutcome.Failed(ErrorReplies.Busy);

        try
        {
            RouteOutcome outcome = request is { IsRead: true, IsForwarded: false } && !Status.IsLeader
                ? await options.Seams.FollowerRead(request.Commands[0], read => AskAsync(RoutedRequest.ForRead(read)))
                : await AskAsync(request);
            return outcome.Error is null || request.IsInner
                ? outcome
                : outcome with { Error = options.Seams.ErrorText(dialect.Reword(request, outcome)) };
        }
        finally
        {
            if (isHeavy)
                Slots.Release();
        }
    }

    /// <summary>Executes a non-Redis request at the leader, as an internal command.</summary>
    /// <param name="refusal">The code that errors of the command itself begin with, and a space.</param>
    public async Task<InnerAnswer> CallAsync(CommandSpec command, Arguments words, string refusal)
    {
        var request = RoutedRequest.ForInner(command, words, isForwarded: false);
        return InnerAnswer.Of(await AskAsync(request), refusal) with { IsRead = request.IsRead };
    }

    private async Task<RouteOutcome> AskAsync(RoutedRequest request)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        deadline.CancelAfter(options.CommandLimit);
        return await SearchLeaderAsync(request, deadline.Token);
    }

    private async Task<RouteOutcome> SearchLeaderAsync(RoutedRequest request, CancellationToken cancellationToken)
    {
        long start = time.GetTimestamp();
        while (true)
        {
            RouteOutcome outcome = await AttemptAsync(request, cancellationToken);
            if (!outcome.IsOpen)
                return outcome;

            if (request.IsForwarded)
                return RouteOutcome.Failed(ErrorReplies.NotProposed);

            if (time.GetElapsedTime(start) + options.LeaderPoll > options.LeaderSearch)
                return outcome;

            await Task.Delay(options.LeaderPoll, time, CancellationToken.None);
        }
    }

    private async Task<RouteOutcome> AttemptAsync(RoutedRequest request, CancellationToken cancellationToken)
    {
        GroupStatus status = consensus.Status;
        if (status.IsLeader)
            return await LeadAsync(request, cancellationToken);

        if (!request.IsMulti && CommandTable.Find(request.Commands[0][0]) is { } spec && !dialect.Forwards(spec))
            return local.RefuseScript(request.Commands[0]);

        if (status.LeaderAddress is not { Length: > 0 } leader || status.LeaderId == status.LocalId)
            return RouteOutcome.NotDone(ErrorReplies.LeaderNotFound);

        if (request.IsForwarded)
            return RouteOutcome.NotDone(ErrorReplies.NotProposed);

        return options.RedisByRaftAddress.TryGetValue(leader, out string? address)
            ? await ForwardAsync(address, request, cancellationToken)
            : RouteOutcome.Failed(ErrorReplies.LeaderAddressUnknown(leader));
    }

    private async Task<RouteOutcome> LeadAsync(RoutedRequest request, CancellationToken cancellationToken)
    {
        if (request.IsMulti && dialect.FindTransactionError(request.Commands) is { } refusal)
            return RouteOutcome.Failed(refusal);

        RouteOutcome outcome = await local.AttemptAsync(request, cancellationToken);
        if (request.IsInner && outcome.IsError && outcome.ErrorText is var error && ErrorReplies.IsOfStore(error))
            options.InnerReadFailed(request.Commands[0], ErrorReplies.WithoutCode(error));

        return outcome;
    }

    private async Task<RouteOutcome> ForwardAsync(
        string address, RoutedRequest request, CancellationToken cancellationToken)
    {
        RouteOutcome outcome = await forwarder.AttemptAsync(address, request, cancellationToken);
        return outcome.Error is null && !request.IsInner
            ? RouteOutcome.Done(dialect.Relay(request, outcome.Reply))
            : outcome;
    }
}
