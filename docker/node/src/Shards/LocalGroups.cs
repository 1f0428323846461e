using Elastickv.Node.Consensus;
using Elastickv.Node.Logging;
using Elastickv.Node.Replicated;
using Elastickv.Node.StateMachine;
using Elastickv.Node.StateMachine.Entries;
using Google.Protobuf;

namespace Elastickv.Node.Shards;

/// <summary>Direct access to this node's replicas and logs by group id, for planted defects.</summary>
internal sealed record LocalGroups(
    IReadOnlyDictionary<ulong, IShard> Shards,
    IReadOnlyDictionary<ulong, IConsensus> Logs,
    ShardMap Map,
    KeyGate Keys,
    Func<ICommandExecutor, ICommandExecutor> Commands,
    NodeLog Log,
    ITimestampSource Clock,
    TimeProvider Time)
{
    /// <summary>Replicates requests in one entry, and returns whether each succeeded.</summary>
    public async Task<bool[]> ProposeAsync(ulong group, RowRequest[] requests, CancellationToken cancellationToken)
    {
        if (Shards.Count > 1)
        {
            // An empty step holds back each replica until it knows this node's keys.
            var gate = new ShardStep { Kind = ShardStep.Types.Kind.Discard, Part = new(), EncryptionIndex = Keys.Index };
            await Shards[group].ProposeAsync(gate, cancellationToken);
        }

        byte[] payload = [(byte)Opcode.Batch, .. new RowRequests { Requests = { requests } }.ToByteArray()];
        return (bool[])(await Logs[group].ProposeAsync(payload, ProposalKind.User, cancellationToken)).Reply!;
    }
}
