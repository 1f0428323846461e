using Elastickv.Proto;
using Grpc.Core;

namespace Elastickv.Node.Admin.Services;

/// <summary>The gRPC adapter of <see cref="EncryptionAdminService"/>.</summary>
internal sealed class EncryptionAdminCalls(EncryptionAdminService service) : EncryptionAdmin.EncryptionAdminBase
{
    public override Task<CapabilityReport> GetCapability(Empty request, ServerCallContext context) =>
        service.GetCapabilityAsync(request, context.CancellationToken);

    public override Task<SidecarStateReport> GetSidecarState(Empty request, ServerCallContext context) =>
        service.GetSidecarStateAsync(request, context.CancellationToken);

    public override Task<BootstrapEncryptionResponse> BootstrapEncryption(BootstrapEncryptionRequest request, ServerCallContext context) =>
        service.BootstrapEncryptionAsync(request, context.CancellationToken);

    public override Task<RotateDEKResponse> RotateDEK(RotateDEKRequest request, ServerCallContext context) => service.RotateDekAsync(request, context.CancellationToken);

    public override Task<RegisterEncryptionWriterResponse> RegisterEncryptionWriter(RegisterEncryptionWriterRequest request, ServerCallContext context) =>
        service.RegisterEncryptionWriterAsync(request, context.CancellationToken);

    public override Task<ResyncSidecarResponse> ResyncSidecar(ResyncSidecarRequest request, ServerCallContext context) =>
        service.ResyncSidecarAsync(request, context.CancellationToken);

    public override Task<EnableStorageEnvelopeResponse> EnableStorageEnvelope(EnableStorageEnvelopeRequest request, ServerCallContext context) =>
        service.EnableStorageEnvelopeAsync(request, context.CancellationToken);

    public override Task<EnableRaftEnvelopeResponse> EnableRaftEnvelope(EnableRaftEnvelopeRequest request, ServerCallContext context) =>
        service.EnableRaftEnvelopeAsync(request, context.CancellationToken);

    public override Task<RewrapDEKsResponse> RewrapDEKs(Empty request, ServerCallContext context) => service.RewrapDeksAsync(request, context.CancellationToken);

    public override Task<RewriteValuesResponse> RewriteValues(RewriteValuesRequest request, ServerCallContext context) =>
        service.RewriteValuesAsync(request, context.CancellationToken);

    public override Task<RetireDEKResponse> RetireDEK(RetireDEKRequest request, ServerCallContext context) => service.RetireDekAsync(request, context.CancellationToken);

    public override Task<StoreReport> VerifyStore(Empty request, ServerCallContext context) => service.VerifyStoreAsync(request, context.CancellationToken);
}
