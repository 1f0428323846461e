using Elastickv.Node.Admin.Client;
using Elastickv.Node.Consensus;
using Elastickv.Node.Raft;
using Elastickv.Node.Replicated;
using Elastickv.Node.StateMachine.Entries;
using Elastickv.Node.StateMachine.Rollout;
using Elastickv.Node.Transport.Rpc;

namespace Elastickv.Node.Shards;

/// <summary>
/// Drops other Raft groups' entries and snapshots until this node has applied the key changes that they need. Only the
/// default group replicates key changes. Without them, the node would store cleartext or undecryptable rows. Raft
/// resends what was dropped.
/// </summary>
/// <param name="cipher">Null if encryption is disabled.</param>
internal sealed class KeyGate(NodeCipher? cipher, IConsensus defaultGroup, RpcClient rpc)
{
    private static readonly TimeSpan AskTimeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan CatchUpTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(5);

    /// <summary>The default group's log index of this node's last key change.</summary>
    public ulong Index => cipher?.Sidecar.RaftAppliedIndex ?? 0;

    /// <summary>
    /// Waits briefly for this node to apply the key change that a step requires, since followers lag. Returns false on
    /// timeout.
    /// </summary>
    public async Task<bool> AdmitsAsync(ShardStep step, CancellationToken cancellationToken)
    {
        for (var waited = TimeSpan.Zero; !HasKeysOf(step.EncryptionIndex); waited += Poll)
        {
            if (waited >= CatchUpTimeout)
                return false;
            await Task.Delay(Poll, cancellationToken);
        }

        return true;
    }

    /// <summary>
    /// Checks whether this node may install the leader's snapshot. With encryption on, the node must be a registered
    /// writer and have applied the leader's key changes.
    /// </summary>
    public async Task<bool> AdmitsSnapshotAsync(string leader, CancellationToken cancellationToken)
    {
        if (cipher is null)
            return true;

        // The snapshot replaces the rows that show which epochs this node has used.
        if (cipher.MissingRegistrations().Count > 0)
            return false;
        try
        {
            var state =
                await new EncryptionAdminClient(rpc, leader, AskTimeout).GetSidecarStateAsync(cancellationToken);
            return HasKeysOf(state.LatestAppliedIndex);
        }
        catch (RpcException e)
        {
            // The leader has no sidecar yet.
            return e.Code == RpcCode.FailedPrecondition;
        }
    }

    public IPeerReceiver Guard(IPeerReceiver group) => new GuardedReceiver(group, this);

    /// <summary>
    /// Checks whether this node has applied all key changes up to a log index. The Raft applied index also counts,
    /// since a manually rebuilt sidecar may name an entry that changed no key.
    /// </summary>
    private bool HasKeysOf(ulong index) => index <= Math.Max(Index, defaultGroup.Status.AppliedIndex);

    private bool Admits(Entry entry) =>
        DriftedTags.Swap(ProposalFraming.FindPayload(entry)).Span is not [(byte)Opcode.Single, .. var request]
        || Request.Parser.ParseFrom(request).Step is not { } step
        || HasKeysOf(step.EncryptionIndex);

    private sealed class GuardedReceiver(IPeerReceiver group, KeyGate gate) : IPeerReceiver
    {
        public void PeerIntroduced(ulong id, TimeSpan electionTimeout) => group.PeerIntroduced(id, electionTimeout);

        public bool Receive(Message message) => message.Entries.All(gate.Admits) && group.Receive(message);

        public void PeerUnreachable(ulong id) => group.PeerUnreachable(id);

        public void SnapshotSent(ulong id, bool arrived) => group.SnapshotSent(id, arrived);
    }
}
