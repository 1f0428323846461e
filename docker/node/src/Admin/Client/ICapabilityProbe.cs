using Elastickv.Node.Transport.Rpc;
using Elastickv.Proto;

namespace Elastickv.Node.Admin.Client;

/// <summary>Queries a group member's encryption capabilities and stored data.</summary>
public interface ICapabilityProbe
{
    /// <exception cref="RpcException">The request failed.</exception>
    Task<CapabilityReport> ProbeAsync(string address, CancellationToken cancellationToken);

    /// <summary>Requests that a member decrypt and count all its stored data.</summary>
    /// <exception cref="RpcException">The request failed.</exception>
    Task<StoreReport> VerifyAsync(string address, CancellationToken cancellationToken);
}
