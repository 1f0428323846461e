using Elastickv.Node.Consensus;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.StateMachine.Entries;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Node.Transport.Rpc;
using Elastickv.Proto;

namespace Elastickv.Node.Admin.Services;

/// <summary>
/// Implements EnableStorageEnvelope and EnableRaftEnvelope, which turn on encryption of stored values and of the Raft
/// log (spec §6.3, §6.4, §7.2). A repeated call returns the original log index.
/// </summary>
internal sealed class CutoverMethods(
    IEncryptionState state,
    MutationGate gate,
    EntryProposer proposer,
    CapabilityCheck capability,
    WriterChecks writers,
    Func<CancellationToken, CancellationToken> patience)
{
    public static string NeedsOneGroup(int groups) =>
        $"requires exactly one shard group until per-group raft cutover indexes are implemented (got {groups})";

    public Task<EnableStorageEnvelopeResponse> EnableStorageAsync(EnableStorageEnvelopeRequest request, CancellationToken cancellationToken)
    {
        RequestChecks.Writer(0, request.ProposerNodeId, request.ProposerLocalEpoch);
        return gate.RunAsync((turn, token) => RunStorageAsync(request, turn, token), cancellationToken);
    }

    public Task<EnableRaftEnvelopeResponse> EnableRaftAsync(EnableRaftEnvelopeRequest request, CancellationToken cancellationToken)
    {
        RequestChecks.Writer(0, request.ProposerNodeId, request.ProposerLocalEpoch);
        return gate.RunAsync((turn, token) => RunRaftAsync(request, turn, token), cancellationToken);
    }

    private async Task<EnableStorageEnvelopeResponse> RunStorageAsync(EnableStorageEnvelopeRequest request, MutationContext turn, CancellationToken cancellationToken)
    {
        Sidecar sidecar = state.RequireBootstrapped();
        if (sidecar.StorageEnvelopeActive)
            return StorageAlreadyActive(sidecar);
        IReadOnlyList<CapabilityVerdict> summary = await capability.RequireAllAsync(cancellationToken);
        var writer = new Registration(sidecar.ActiveStorage, request.ProposerNodeId, (ushort)request.ProposerLocalEpoch);
        writers.RequireProposer(writer, sidecar, sidecar.ActiveStorage);

        ulong index = await ProposeAsync(RotationSubtag.EnableStorageEnvelope, Purpose.Storage, writer, ProposalKind.Admin, turn, cancellationToken);
        RequireEffect(state.RequireBootstrapped().StorageEnvelopeCutoverIndex, index);
        var response = new EnableStorageEnvelopeResponse { AppliedIndex = index };
        response.CapabilitySummary.AddRange(summary);
        return response;
    }

    private static EnableStorageEnvelopeResponse StorageAlreadyActive(Sidecar sidecar)
    {
        bool isUnknown = sidecar.StorageEnvelopeCutoverIndex == 0;
        return new EnableStorageEnvelopeResponse
        {
            WasAlreadyActive = true,
            CutoverIndexUnknown = isUnknown,
            AppliedIndex = isUnknown ? sidecar.RaftAppliedIndex : sidecar.StorageEnvelopeCutoverIndex,
        };
    }

    private async Task<EnableRaftEnvelopeResponse> RunRaftAsync(EnableRaftEnvelopeRequest request, MutationContext turn, CancellationToken cancellationToken)
    {
        Sidecar sidecar = state.RequireBootstrapped();
        if (state.Groups > 1)
            throw Refusals.FailedPrecondition($"raft envelope cutover {NeedsOneGroup(state.Groups)}");
        if (sidecar.RaftEnvelopeCutoverIndex != 0)
            return new EnableRaftEnvelopeResponse { WasAlreadyActive = true, AppliedIndex = sidecar.RaftEnvelopeCutoverIndex };
        IReadOnlyList<CapabilityVerdict> summary = await capability.RequireAllAsync(cancellationToken);
        var writer = new Registration(sidecar.ActiveRaft, request.ProposerNodeId, (ushort)request.ProposerLocalEpoch);
        writers.RequireProposer(writer, sidecar, sidecar.ActiveRaft);

        ulong index = await ProposeAsync(RotationSubtag.EnableRaftEnvelope, Purpose.Raft, writer, ProposalKind.Marker, turn, cancellationToken);
        RequireEffect(state.RequireBootstrapped().RaftEnvelopeCutoverIndex, index);
        var response = new EnableRaftEnvelopeResponse { AppliedIndex = index };
        response.CapabilitySummary.AddRange(summary);
        return response;
    }

    private Task<ulong> ProposeAsync(RotationSubtag subtag, Purpose purpose, Registration writer, ProposalKind kind, MutationContext turn, CancellationToken caller) =>
        proposer.ProposeWithinAsync(new RotationEntry(subtag, writer.DekId, (byte)purpose, [], writer).Encode(), kind, turn.Term, patience(caller));

    /// <summary>
    /// Throws if the log entry that enables encryption had no effect, as when its key was rotated first.
    /// </summary>
    private static void RequireEffect(ulong cutover, ulong index)
    {
        if (cutover != index)
            throw new RpcException(RpcCode.FailedPrecondition, $"encryption: the marker at index {index} had no effect, since another entry came before it; try again");
    }
}
