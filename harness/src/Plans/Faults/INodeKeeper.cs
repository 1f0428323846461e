using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>Starts nodes and brings back those that refuse because of their sidecar, with evidence.</summary>
public interface INodeKeeper
{
    /// <summary>Replaces the sidecar of a stopped node and remembers the one it had; null removes it.</summary>
    Task TamperAsync(INode node, Tampering tampering, byte[]? content, CancellationToken cancellationToken);

    /// <summary>
    /// Keeps a node's sidecar for the checkers, and its disk if it is stopped: no other log may hold its entries later.
    /// Call it before they are lost in another way than by <see cref="TamperAsync"/>.
    /// </summary>
    Task NoteSidecarAsync(INode node, CancellationToken cancellationToken);

    /// <summary>Starts a stopped node once as it should not be started, and puts on record what it did. It is stopped afterwards.</summary>
    /// <param name="node">Who.</param>
    /// <param name="reason">Why it must refuse, one of <see cref="Checker.Evidence.StartReason"/>.</param>
    /// <param name="detail">What exactly is wrong.</param>
    /// <param name="change">How it is started.</param>
    /// <param name="cancellationToken">Gives up.</param>
    Task TryStartAsync(INode node, string reason, string detail, StartChange change, CancellationToken cancellationToken);

    /// <summary>Puts on record that a fault found nothing to tamper with.</summary>
    void NothingToTamper(INode node, string fault, string reason);

    /// <summary>
    /// Replaces a node whose disk is of no use any more: removes it from the group, wipes it, and adds it anew under the same id. Gives up after <paramref name="limit"/>; whatever
    /// is missing then, <see cref="BringBackAsync"/> makes up for.
    /// </summary>
    /// <param name="node">Who; it may still run.</param>
    /// <param name="asLearner">Whether it has no vote until <see cref="BringBackAsync"/> gives it one.</param>
    /// <param name="limit">How long it may take.</param>
    /// <param name="cancellationToken">Gives up.</param>
    /// <returns>Whether it is a member again.</returns>
    Task<bool> ReplaceAsync(INode node, bool asLearner, TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>
    /// The same, but it comes back as somebody whom the group has not known: with another id, and a vote in the end. Once it is replaced or taken out again it has its own.
    /// </summary>
    Task<bool> ReplaceByAnotherAsync(INode node, string id, TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>Removes a node from the group, ends it and wipes it. Until <see cref="BringBackAsync"/> makes it a member again it is started as one that joins.</summary>
    /// <param name="node">Who; it may still run.</param>
    /// <param name="limit">How long the group may take to let it go.</param>
    /// <param name="cancellationToken">Gives up.</param>
    /// <returns>Whether it is out.</returns>
    Task<bool> TakeOutAsync(INode node, TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>
    /// From now on until it is brought back, taken out or replaced the node may end by itself: what is wrong with its disk is no fault of its own. Nobody starts it meanwhile.
    /// </summary>
    void Excuse(INode node);

    /// <summary>Excuses a stopped node and starts it once. Returns whether it runs; it may well refuse, or end.</summary>
    /// <param name="node">Who.</param>
    /// <param name="reason">Why it is excused: one of <see cref="Checker.Evidence.StartReason"/>.</param>
    /// <param name="cancellationToken">Gives up.</param>
    Task<bool> StartExcusedAsync(INode node, string reason, CancellationToken cancellationToken);

    /// <summary>
    /// Stops a node whose files or flags are to be changed, so that it stays stopped until it is started here. One that has just ended by itself would otherwise be brought back meanwhile.
    /// </summary>
    /// <param name="node">In any state.</param>
    /// <param name="grace">How long it may take to end in order; null to kill it.</param>
    /// <param name="cancellationToken">Gives up.</param>
    Task TakeDownAsync(INode node, TimeSpan? grace, CancellationToken cancellationToken);

    /// <summary>
    /// Brings a stopped node back: starts it, and if its sidecar was tampered with, rebuilds that and starts it again. One that is being replaced becomes a voter again. Gives up
    /// after <paramref name="limit"/>. Returns whether the node runs.
    /// </summary>
    Task<bool> BringBackAsync(INode node, TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>Whether the node runs and has a vote. While one does not, taking down another may cost the quorum.</summary>
    bool IsBack(INode node) => node.State != NodeState.Stopped;

    /// <summary>Whether the node stays down although no fault holds it, and every repair has failed.</summary>
    bool IsLost(INode node) => false;

    /// <summary>
    /// Tries again to bring back the nodes whose last recovery failed, and returns the ids of those that are still not
    /// back. Nodes that a fault keeps down are neither touched nor listed. Returns at once if there are none.
    /// </summary>
    Task<ImmutableArray<string>> RecoverMissingAsync(TimeSpan limit, CancellationToken cancellationToken) =>
        Task.FromResult(ImmutableArray<string>.Empty);
}
