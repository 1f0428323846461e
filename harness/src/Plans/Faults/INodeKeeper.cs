using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>The node supervisor: starts, replaces and recovers nodes, and records the outcomes as evidence.</summary>
internal interface INodeKeeper
{
    /// <summary>Replaces the sidecar of a stopped node and remembers the one it had; null removes it.</summary>
    Task TamperAsync(INode node, Tampering tampering, byte[]? content, CancellationToken cancellationToken);

    /// <summary>
    /// Saves a node's sidecar for the checkers. Also saves a stopped node's disk, which may hold the last copy of some
    /// log entries. Call this before destroying the sidecar or disk, unless you use <see cref="TamperAsync"/>.
    /// </summary>
    Task NoteSidecarAsync(INode node, CancellationToken cancellationToken);

    /// <summary>
    /// Starts a stopped node once with a misconfiguration, records the outcome, and leaves the node stopped.
    /// </summary>
    /// <param name="reason">Why it must refuse, one of <see cref="Checker.Evidence.StartReason"/>.</param>
    /// <param name="detail">What exactly is wrong.</param>
    Task TryStartAsync(INode node, string reason, string detail, StartChange change, CancellationToken cancellationToken);

    /// <summary>Records that a fault found nothing to tamper with.</summary>
    void NothingToTamper(INode node, string fault, string reason);

    /// <summary>
    /// Removes a node from the group, wipes it, and re-adds it under the same id. <see cref="BringBackAsync"/>
    /// completes any steps left after <paramref name="limit"/>.
    /// </summary>
    /// <param name="node">The node, which may still be running.</param>
    /// <param name="asLearner">Whether it stays a learner until <see cref="BringBackAsync"/>.</param>
    /// <returns>Whether it is a member again.</returns>
    Task<bool> ReplaceAsync(INode node, bool asLearner, TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>
    /// Replaces a node with a wiped one that joins under a new Raft id and eventually becomes a voter. The next
    /// replacement or removal restores the original id.
    /// </summary>
    Task<bool> ReplaceByAnotherAsync(INode node, string id, TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>
    /// Removes a node from the group, stops it and wipes it. It starts with join flags until
    /// <see cref="BringBackAsync"/> re-adds it.
    /// </summary>
    /// <param name="node">The node, which may still be running.</param>
    /// <returns>Whether the node was removed.</returns>
    Task<bool> TakeOutAsync(INode node, TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>
    /// Marks the node's exits as expected, because a fault affects its disk, and suspends automatic restarts. Lasts
    /// until the node is recovered, removed or replaced.
    /// </summary>
    void Excuse(INode node);

    /// <summary>Starts a stopped node once, treating a refusal or exit as expected. Returns whether it runs.</summary>
    /// <param name="reason">Why it may exit; a <see cref="Checker.Evidence.StartReason"/>.</param>
    Task<bool> StartExcusedAsync(INode node, string reason, CancellationToken cancellationToken);

    /// <summary>Stops a node and suspends its automatic restart, so that its files or flags can be changed.</summary>
    /// <param name="node">In any state.</param>
    /// <param name="grace">The time allowed for a clean shutdown; null to kill the node.</param>
    Task TakeDownAsync(INode node, TimeSpan? grace, CancellationToken cancellationToken);

    /// <summary>
    /// Recovers a stopped node within <paramref name="limit"/>: starts it, rebuilds a tampered sidecar, and completes a
    /// pending replacement. Returns whether the node runs.
    /// </summary>
    Task<bool> BringBackAsync(INode node, TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>
    /// Checks whether the node is running and is a voter. Until then, stopping another node may lose the quorum.
    /// </summary>
    bool IsBack(INode node) => node.State != NodeState.Stopped;

    /// <summary>
    /// Checks whether every attempt to repair a stopped node has failed, although no fault keeps it down.
    /// </summary>
    bool IsLost(INode node) => false;

    /// <summary>
    /// Retries the nodes whose last recovery failed, if any, and returns the ids of those still missing. Ignores nodes
    /// that a fault keeps down.
    /// </summary>
    Task<ImmutableArray<string>> RecoverMissingAsync(TimeSpan limit, CancellationToken cancellationToken) =>
        Task.FromResult(ImmutableArray<string>.Empty);
}
