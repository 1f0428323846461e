using Elastickv.Node.Transport.Rpc;
using Elastickv.Proto;
using Grpc.Core;
using RpcException = Elastickv.Node.Transport.Rpc.RpcException;

namespace Elastickv.Node.Admin.Client;

/// <summary>Calls the EncryptionAdmin service of a node (spec §7.1). Errors are <see cref="RpcException"/>s. Safe to use from any thread.</summary>
public sealed class EncryptionAdminClient(RpcClient rpc, string address, TimeSpan timeout)
{
    private static readonly Empty Nothing = new();

    public Task<CapabilityReport> GetCapabilityAsync(CancellationToken cancellationToken) =>
        CallAsync((admin, options) => admin.GetCapabilityAsync(Nothing, options), cancellationToken);

    public Task<SidecarStateReport> GetSidecarStateAsync(CancellationToken cancellationToken) =>
        CallAsync((admin, options) => admin.GetSidecarStateAsync(Nothing, options), cancellationToken);

    public Task<BootstrapEncryptionResponse> BootstrapAsync(BootstrapEncryptionRequest request, CancellationToken cancellationToken) =>
        CallAsync((admin, options) => admin.BootstrapEncryptionAsync(request, options), cancellationToken);

    public Task<RotateDEKResponse> RotateAsync(RotateDEKRequest request, CancellationToken cancellationToken) =>
        CallAsync((admin, options) => admin.RotateDEKAsync(request, options), cancellationToken);

    /// <summary>
    /// Registers one writer. Followers use this to send their registration to the leader (spec §5.4).
    /// </summary>
    public Task<RegisterEncryptionWriterResponse> RegisterWriterAsync(
        uint dekId, ulong fullNodeId, uint localEpoch, CancellationToken cancellationToken)
    {
        var request = new RegisterEncryptionWriterRequest { DekId = dekId };
        request.Writers.Add(new WriterRegistryEntry { FullNodeId = fullNodeId, LocalEpoch = localEpoch });
        return CallAsync((admin, options) => admin.RegisterEncryptionWriterAsync(request, options), cancellationToken);
    }

    public Task<ResyncSidecarResponse> ResyncSidecarAsync(ulong callerFullNodeId, CancellationToken cancellationToken) =>
        CallAsync((admin, options) => admin.ResyncSidecarAsync(new ResyncSidecarRequest { CallerFullNodeId = callerFullNodeId }, options), cancellationToken);

    public Task<EnableStorageEnvelopeResponse> EnableStorageEnvelopeAsync(EnableStorageEnvelopeRequest request, CancellationToken cancellationToken) =>
        CallAsync((admin, options) => admin.EnableStorageEnvelopeAsync(request, options), cancellationToken);

    public Task<EnableRaftEnvelopeResponse> EnableRaftEnvelopeAsync(EnableRaftEnvelopeRequest request, CancellationToken cancellationToken) =>
        CallAsync((admin, options) => admin.EnableRaftEnvelopeAsync(request, options), cancellationToken);

    public Task<RewrapDEKsResponse> RewrapAsync(CancellationToken cancellationToken) =>
        CallAsync((admin, options) => admin.RewrapDEKsAsync(Nothing, options), cancellationToken);

    public Task<RewriteValuesResponse> RewriteAsync(uint rowsPerSecond, CancellationToken cancellationToken) =>
        CallAsync((admin, options) => admin.RewriteValuesAsync(new RewriteValuesRequest { RowsPerSecond = rowsPerSecond }, options), cancellationToken);

    public Task<RetireDEKResponse> RetireAsync(uint dekId, CancellationToken cancellationToken) =>
        CallAsync((admin, options) => admin.RetireDEKAsync(new RetireDEKRequest { DekId = dekId }, options), cancellationToken);

    public Task<StoreReport> VerifyStoreAsync(CancellationToken cancellationToken) =>
        CallAsync((admin, options) => admin.VerifyStoreAsync(Nothing, options), cancellationToken);

    private Task<TResponse> CallAsync<TResponse>(
        Func<EncryptionAdmin.EncryptionAdminClient, CallOptions, AsyncUnaryCall<TResponse>> method, CancellationToken cancellationToken) =>
        rpc.CallAsync(address, (calls, options) => method(new EncryptionAdmin.EncryptionAdminClient(calls), options), timeout, cancellationToken);
}
