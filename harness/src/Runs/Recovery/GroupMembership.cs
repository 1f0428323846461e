using System.Collections.Concurrent;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;

namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>
/// Changes Raft membership, retrying until the leader's configuration shows the change. Each attempt reads the
/// configuration first, because a response may be lost and a repeated AddLearner would demote a voter.
/// </summary>
/// <param name="isFutile">Whether the majority is permanently lost.</param>
internal sealed class GroupMembership(IClusterControl control, Func<bool> isFutile, TimeProvider time)
{
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan LeaderLimit = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    /// <summary>
    /// How long to retry after the same refusal: twice the time that a node may need to register as a writer (spec §5.4
    /// c).
    /// </summary>
    private static readonly TimeSpan RefusalLimit = TimeSpan.FromSeconds(30);

    /// <summary>How long the group may be without a leader: several of the slowest elections.</summary>
    private static readonly TimeSpan LeaderlessLimit = TimeSpan.FromSeconds(15);

    /// <summary>The last known address of each member, kept for re-adding it after removal.</summary>
    private readonly ConcurrentDictionary<string, string> _addresses = new(StringComparer.Ordinal);

    public Task<Outcome> RemoveAsync(string id, TimeSpan limit, CancellationToken cancellationToken) => ReachAsync(
        id,
        member => member is null,
        leader => control.RemoveMemberAsync(leader, id, RequestTimeout, cancellationToken),
        limit,
        cancellationToken);

    /// <summary>Adds a node under an id, unless that is a member already.</summary>
    public Task<Outcome> AddAsync(INode node, string id, bool asLearner, TimeSpan limit, CancellationToken cancellationToken) => ReachAsync(
        id,
        member => member is not null,
        leader => control.AddMemberAsync(
            leader, new Member(id, node.MembershipAddress ?? _addresses[node.Id], asLearner), RequestTimeout, cancellationToken),
        limit,
        cancellationToken);

    /// <summary>Promotes a learner to voter, retrying while it catches up.</summary>
    public Task<Outcome> PromoteAsync(string id, TimeSpan limit, CancellationToken cancellationToken) => ReachAsync(
        id,
        member => member is { IsLearner: false },
        leader => control.PromoteAsync(leader, id, RequestTimeout, cancellationToken),
        limit,
        cancellationToken);

    private async Task<Outcome> ReachAsync(
        string id, Func<Member?, bool> isReached, Func<INode, Task> change, TimeSpan limit, CancellationToken cancellationToken)
    {
        var (last, since) = (Outcome.Done, time.GetTimestamp());
        return await Repeat.UntilAsync(stop => AttemptAsync(id, isReached, change, stop), IsFinal, Pause, limit, time, cancellationToken);

        bool IsFinal(Outcome outcome)
        {
            if (outcome != last)
                (last, since) = (outcome, time.GetTimestamp());
            return outcome.IsDone || isFutile() || time.GetElapsedTime(since) >= outcome.RetryLimit;
        }
    }

    private async Task<Outcome> AttemptAsync(
        string id,
        Func<Member?, bool> isReached,
        Func<INode, Task> change,
        CancellationToken cancellationToken)
    {
        try
        {
            if (await control.FindLeaderAsync(LeaderLimit, cancellationToken) is not { } leader)
                return new Outcome("there is no leader", LeaderlessLimit);
            var members = await control.GetMembersAsync(leader, RequestTimeout, cancellationToken);
            foreach (var member in members)
                _addresses[member.Id] = member.Address;
            if (isReached(members.FirstOrDefault(member => member.Id == id)))
                return Outcome.Done;
            await change(leader);
            return new Outcome("the member list does not show the change yet");
        }
        catch (GrpcException refusal)
        {
            return new Outcome(
                $"{refusal.Status}: {refusal.Message}",
                refusal.Status == GrpcStatus.FailedPrecondition ? RefusalLimit : null);
        }
    }

    /// <summary>The result of a membership change.</summary>
    /// <param name="Failure">The reason for the failure; null on success.</param>
    /// <param name="RetryLimit">How long to try again while every attempt ends like this one.</param>
    internal sealed record Outcome(string? Failure, TimeSpan? RetryLimit = null)
    {
        public static readonly Outcome Done = new(Failure: null);

        public bool IsDone => Failure is null;
    }
}
