using System.Collections.Concurrent;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;

namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>
/// Changes who belongs to the Raft group: asks the leader until its members are what they should be. Every attempt looks
/// at the members first, because a reply may be lost, and AddLearner turns a voter back into a learner.
/// </summary>
/// <param name="isFutile">Whether the group will never agree on anything again.</param>
internal sealed class GroupMembership(IClusterControl control, Func<bool> isFutile, TimeProvider time)
{
    private static readonly TimeSpan AskLimit = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan LeaderLimit = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    /// <summary>How long a leader may give one refusal: twice what a node may need to register as a writer (spec §5.4 c).</summary>
    private static readonly TimeSpan RefusalLimit = TimeSpan.FromSeconds(30);

    /// <summary>How long the group may be without a leader: several of the slowest elections.</summary>
    private static readonly TimeSpan LeaderlessLimit = TimeSpan.FromSeconds(15);

    /// <summary>Where the others reach each member. Once it is removed, no node tells.</summary>
    private readonly ConcurrentDictionary<string, string> _addresses = new(StringComparer.Ordinal);

    public Task<Outcome> RemoveAsync(string id, TimeSpan limit, CancellationToken cancellationToken) => ReachAsync(
        id,
        member => member is null,
        leader => control.RemoveMemberAsync(leader, id, AskLimit, cancellationToken),
        limit,
        cancellationToken);

    /// <summary>Adds a node under an id, unless that is a member already.</summary>
    public Task<Outcome> AddAsync(INode node, string id, bool asLearner, TimeSpan limit, CancellationToken cancellationToken) => ReachAsync(
        id,
        member => member is not null,
        leader => control.AddMemberAsync(
            leader, new Member(id, node.MembershipAddress ?? _addresses[node.Id], asLearner), AskLimit, cancellationToken),
        limit,
        cancellationToken);

    /// <summary>Gives a learner its vote. The leader refuses until the learner has caught up.</summary>
    public Task<Outcome> PromoteAsync(string id, TimeSpan limit, CancellationToken cancellationToken) => ReachAsync(
        id,
        member => member is { IsLearner: false },
        leader => control.PromoteAsync(leader, id, AskLimit, cancellationToken),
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
            var members = await control.GetMembersAsync(leader, AskLimit, cancellationToken);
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

    /// <summary>How a change ended.</summary>
    /// <param name="Failure">Why it did not come about, for a person.</param>
    /// <param name="RetryLimit">How long to try again while every attempt ends like this one.</param>
    internal sealed record Outcome(string? Failure, TimeSpan? RetryLimit = null)
    {
        public static readonly Outcome Done = new(Failure: null);

        public bool IsDone => Failure is null;
    }
}
