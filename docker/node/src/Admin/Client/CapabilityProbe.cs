using Elastickv.Node.Transport.Rpc;
using Elastickv.Proto;

namespace Elastickv.Node.Admin.Client;

/// <summary>Queries members over gRPC, without caching.</summary>
/// <param name="timeout">Timeout of a capability request.</param>
public sealed class CapabilityProbe(RpcClient rpc, TimeSpan timeout) : ICapabilityProbe
{
    /// <summary>Timeout for a member to verify its whole store.</summary>
    private static readonly TimeSpan ReadLimit = TimeSpan.FromMinutes(10);

    public Task<CapabilityReport> ProbeAsync(string address, CancellationToken cancellationToken) =>
        new EncryptionAdminClient(rpc, address, timeout).GetCapabilityAsync(cancellationToken);

    public Task<StoreReport> VerifyAsync(string address, CancellationToken cancellationToken) =>
        new EncryptionAdminClient(rpc, address, ReadLimit).VerifyStoreAsync(cancellationToken);
}
