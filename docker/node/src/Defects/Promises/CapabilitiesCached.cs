using System.Collections.Concurrent;
using Elastickv.Node.Admin.Client;
using Elastickv.Node.Seams;
using Elastickv.Proto;

namespace Elastickv.Node.Defects.Promises;

internal sealed class CapabilitiesCached() : Defect("capabilities-cached", "D-42")
{
    public override string Summary => "The capability gate reuses a member's first answer.";

    public override Detector FoundBy => new("rollout-guards", "probes");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Admin = seams.Admin with { Polling = probe => new Caching(probe) } };

    private sealed class Caching(ICapabilityProbe probe) : ICapabilityProbe
    {
        private readonly ConcurrentDictionary<string, CapabilityReport> _answers = new(StringComparer.Ordinal);

        public async Task<CapabilityReport> ProbeAsync(string address, CancellationToken cancellationToken) =>
            _answers.GetValueOrDefault(address)
            ?? _answers.GetOrAdd(address, await probe.ProbeAsync(address, cancellationToken));

        public Task<StoreReport> VerifyAsync(string address, CancellationToken cancellationToken) =>
            probe.VerifyAsync(address, cancellationToken);
    }
}
