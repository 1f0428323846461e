using Elastickv.Node.Consensus.Proposals;
using Elastickv.Node.Raft;
using Elastickv.Node.Snapshots;
using Elastickv.Node.Storage.Rewrite;
using Elastickv.Proto;

namespace Elastickv.Node.Consensus.Loop;

/// <summary>A request or event that another thread posts to the Raft loop.</summary>
internal abstract record LoopInput
{
    internal sealed record PeerMessage(Message Message) : LoopInput;

    /// <summary>A peer's election timeout, posted before its messages.</summary>
    internal sealed record PeerIntroduced(ulong Id, TimeSpan ElectionTimeout) : LoopInput;

    /// <summary>A snapshot received from the leader.</summary>
    /// <param name="File">The path of the complete, verified file.</param>
    /// <param name="Sidecar">The leader's key state, if this node's sidecar is older than the snapshot.</param>
    internal sealed record SnapshotArrived(Message Message, string File, SidecarStateReport? Sidecar) : LoopInput;

    /// <summary>Messages to a peer were lost.</summary>
    internal sealed record PeerUnreachable(ulong Id) : LoopInput;

    internal sealed record SnapshotSent(ulong Id, bool Arrived) : LoopInput;

    internal sealed record SnapshotWritten(SnapshotMetadata Metadata, FsmSnapshot? File, Exception? Error) : LoopInput;

    internal sealed record Propose(PendingProposal Proposal) : LoopInput;

    internal sealed record Fence(TaskCompletionSource<ulong> Waiter) : LoopInput;

    /// <param name="Target">The successor, or 0 for the most advanced voter.</param>
    internal sealed record Transfer(ulong Target, TaskCompletionSource<TransferOutcome> Waiter) : LoopInput;

    internal sealed record ChangeMembership(MembershipChange Change, TaskCompletionSource<ulong> Waiter) : LoopInput;

    internal sealed record RewriteValues(int MaxRows, TaskCompletionSource<RewriteStep> Waiter) : LoopInput;

    internal sealed record Stop : LoopInput;
}
