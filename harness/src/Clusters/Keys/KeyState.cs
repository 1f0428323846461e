using Elastickv.Jepsen.Checker.Formats.Sidecars;

namespace Elastickv.Jepsen.Harness.Clusters.Keys;

/// <summary>The sidecar fields on which all nodes agree between rollout steps.</summary>
internal sealed record KeyState(uint Storage, uint Raft, bool HasStorageEnvelope, ulong RaftCutover, string Keys)
{
    public static KeyState Of(Sidecar sidecar) => new(
        sidecar.ActiveStorage,
        sidecar.ActiveRaft,
        sidecar.StorageEnvelopeActive,
        sidecar.RaftCutover,
        string.Join(',', sidecar.Keys.Keys));
}
