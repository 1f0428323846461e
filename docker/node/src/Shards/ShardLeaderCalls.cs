using Elastickv.Node.Consensus;
using Elastickv.Node.Replicated;
using Elastickv.Node.StateMachine;
using Elastickv.Node.StateMachine.Entries;
using Elastickv.Node.Transport.Rpc;
using Google.Protobuf;

namespace Elastickv.Node.Shards;

/// <summary>
/// Serves a coordinator's proposals and read fences at a group's leader. FailedPrecondition means that nothing was
/// proposed.
/// </summary>
internal sealed class ShardLeaderCalls(IConsensus group, ITimestampSource clock, KeyGate keys) : ShardLeader.ShardLeaderBase
{
    public override Task<ShardReply> Propose(ShardStep request, Grpc.Core.ServerCallContext context) =>
        AnswerAsync(ProposeAsync(request, context.CancellationToken));

    public override Task<ShardReply> Fence(FenceRequest request, Grpc.Core.ServerCallContext context) =>
        AnswerAsync(FenceAsync(context.CancellationToken));

    public async Task<ShardReply> ProposeAsync(ShardStep step, CancellationToken cancellationToken)
    {
        if (!await keys.AdmitsAsync(step, cancellationToken))
            throw new NotLeaderException("the group's leader has not learned the newest keys", mayHaveHappened: false);
        byte[] payload = [(byte)Opcode.Single, .. new Request { Timestamp = clock.Next(), Step = step }.ToByteArray()];
        var applied = await group.ProposeAsync(payload, ProposalKind.User, cancellationToken);
        return new ShardReply { Index = applied.Index, Succeeded = StepExecutor.Succeeded(applied.Reply) };
    }

    /// <summary>
    /// Returns a quorum-confirmed read index. The lease is not used, since the published applied index may lag an
    /// acknowledged write.
    /// </summary>
    public async Task<ShardReply> FenceAsync(CancellationToken cancellationToken) =>
        new() { Index = await group.ReadFenceAsync(cancellationToken) };

    private static async Task<ShardReply> AnswerAsync(Task<ShardReply> call)
    {
        try
        {
            return await call;
        }
        catch (NotLeaderException e)
        {
            throw new RpcException(e.MayHaveHappened ? RpcCode.Unknown : RpcCode.FailedPrecondition, e.Message);
        }
    }
}
