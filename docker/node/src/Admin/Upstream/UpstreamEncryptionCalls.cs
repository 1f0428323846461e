using Elastickv.Node.Admin.Services;
using Elastickv.Node.Consensus;
using Elastickv.Node.Transport.Rpc;
using Elastickv.Proto;
using ServerCallContext = Grpc.Core.ServerCallContext;

namespace Elastickv.Node.Admin.Upstream;

/// <summary>EncryptionAdmin as the real elastickv serves it: its eight methods, its fields and its errors.</summary>
internal sealed class UpstreamEncryptionCalls(
    EncryptionAdminService service, IConsensus consensus, IEncryptionState state)
    : EncryptionAdmin.EncryptionAdminBase
{
    public override async Task<CapabilityReport> GetCapability(Empty request, ServerCallContext context)
    {
        var report = await service.GetCapabilityAsync(request, context.CancellationToken);
        return IsPeer(context) ? report : new CapabilityReport
        {
            EncryptionCapable = report.EncryptionCapable,
            SidecarPresent = report.SidecarPresent,
            FullNodeId = state.HasSidecarPath ? report.FullNodeId : 0,
            StorageEnvelopeV2Capable = true,
        };
    }

    public override Task<SidecarStateReport> GetSidecarState(Empty request, ServerCallContext context) =>
        AnswerAsync(async () =>
        {
            RequireSidecar();
            var applied = consensus.Status.AppliedIndex;
            var report = await service.GetSidecarStateAsync(request, context.CancellationToken);
            if (IsPeer(context))
                return report;
            report.PurposesById.Clear();
            report.StorageEnvelopeCutoverIndex = 0;

            // As in elastickv, only a leader that was confirmed, and so reports its writers, is confirmed again.
            if (report.WriterRegistryForCaller.Count > 0)
                applied = await service.Steps.IndexOfState(consensus, applied, context.CancellationToken);
            report.LatestAppliedIndex = Math.Max(report.LatestAppliedIndex, applied);
            return report;
        });

    public override Task<ResyncSidecarResponse> ResyncSidecar(
        ResyncSidecarRequest request, ServerCallContext context) =>
        AtLeaderAsync(async () =>
        {
            RequireSidecar();
            var response = await service.ResyncSidecarAsync(request, context.CancellationToken);
            response.LeaderLatestAppliedIndex =
                Math.Max(response.LeaderLatestAppliedIndex, consensus.Status.AppliedIndex);
            return response;
        });

    public override Task<BootstrapEncryptionResponse> BootstrapEncryption(
        BootstrapEncryptionRequest request, ServerCallContext context) =>
        AtLeaderAsync(() => service.BootstrapEncryptionAsync(request, context.CancellationToken));

    public override Task<RotateDEKResponse> RotateDEK(RotateDEKRequest request, ServerCallContext context) =>
        AtLeaderAsync(() => service.RotateDekAsync(request, context.CancellationToken));

    public override Task<RegisterEncryptionWriterResponse> RegisterEncryptionWriter(
        RegisterEncryptionWriterRequest request, ServerCallContext context) =>
        AtLeaderAsync(() => service.RegisterEncryptionWriterAsync(request, context.CancellationToken));

    public override Task<EnableStorageEnvelopeResponse> EnableStorageEnvelope(
        EnableStorageEnvelopeRequest request, ServerCallContext context) =>
        AtLeaderAsync(() => service.EnableStorageEnvelopeAsync(request, context.CancellationToken));

    public override Task<EnableRaftEnvelopeResponse> EnableRaftEnvelope(
        EnableRaftEnvelopeRequest request, ServerCallContext context) =>
        AtLeaderAsync(() => service.EnableRaftEnvelopeAsync(request, context.CancellationToken));

    public override Task<RewrapDEKsResponse> RewrapDEKs(Empty request, ServerCallContext context) =>
        throw Unknown(nameof(RewrapDEKs));

    public override Task<RewriteValuesResponse> RewriteValues(
        RewriteValuesRequest request, ServerCallContext context) =>
        throw Unknown(nameof(RewriteValues));

    public override Task<RetireDEKResponse> RetireDEK(RetireDEKRequest request, ServerCallContext context) =>
        throw Unknown(nameof(RetireDEK));

    public override Task<StoreReport> VerifyStore(Empty request, ServerCallContext context) =>
        throw Unknown(nameof(VerifyStore));

    private static RpcException Unknown(string method) =>
        new(RpcCode.Unimplemented, $"unknown method {method} for service EncryptionAdmin");

    private static bool IsPeer(ServerCallContext context) =>
        context.RequestHeaders.Get(RpcClient.PeerHeader) is not null;

    /// <summary>Runs a call and repeats the status code in its error message, as upstream does.</summary>
    private static async Task<T> AnswerAsync<T>(Func<Task<T>> method)
    {
        try
        {
            return await method();
        }
        catch (RpcException e)
        {
            throw new RpcException(e.Code, $"rpc error: code = {e.Code} desc = {e.Message}");
        }
    }

    private Task<T> AtLeaderAsync<T>(Func<Task<T>> method) => AnswerAsync(() => consensus.Status switch
    {
        { IsLeader: true } => method(),
        { LeaderId: { } id, LeaderAddress: var address } =>
            throw Refusals.FailedPrecondition($"not leader (current leader id=\"{id}\" address=\"{address}\")"),
        var status => throw Refusals.NotLeader(status),
    });

    private void RequireSidecar()
    {
        if (state.Find() is null)
            throw Refusals.FailedPrecondition("sidecar file is missing");
    }
}
