using Elastickv.Node.Consensus;
using Elastickv.Node.Logging;
using Elastickv.Node.StateMachine.Writers;

namespace Elastickv.Node.Hosting.Upstream;

/// <summary>Keeps a joining node's client ports closed until it is a caught-up member, as upstream does.</summary>
internal static class JoinWatch
{
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// Opens the client ports once the node has joined and caught up. When the node becomes a voter, logs elastickv's
    /// "join-as-learner" alarm.
    /// </summary>
    public static async Task RunAsync(
        IConsensus consensus, Func<Task> openClientPorts, NodeLog log, TimeProvider time,
        CancellationToken cancellationToken)
    {
        while (!IsReady(consensus.Status))
            await Task.Delay(Poll, time, cancellationToken);
        await openClientPorts();
        while (consensus.Status is var now && !now.Members.Any(member => member.Id == now.LocalId && !member.IsLearner))
            await Task.Delay(Poll, time, cancellationToken);

        var status = consensus.Status;
        log.Write(
            "ERROR etcd raft join-as-learner alarm: local node was added as voter, expected learner "
            + $"local_id={status.LocalId} node_id={NodeIdentity.Of(status.LocalId).FullId} "
            + $"voters=\"[{Numbers(status, learners: false)}]\" "
            + $"learners=[{Numbers(status, learners: true)}]");
    }

    private static bool IsReady(GroupStatus status) => status.LeaderId is not null
        && status.AppliedIndex >= status.CommitIndex
        && status.Members.Any(member => member.Id == status.LocalId);

    private static string Numbers(GroupStatus status, bool learners) => string.Join(
        ' ',
        status.Members.Where(member => member.IsLearner == learners)
            .Select(member => NodeIdentity.Of(member.Id).FullId));
}
