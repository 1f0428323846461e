using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Harness.Clusters.Admin;

internal static class StateReplies
{
    /// <summary>The reply as the timeline records it.</summary>
    public static KeysReported Describe(this SidecarStateReport state, Probe probe) =>
        new(probe.Name, state.ActiveStorageId, state.ActiveRaftId, [.. state.WrappedDeksById.Keys])
        {
            StorageEnvelope = state.StorageEnvelopeActive,
            RaftCutover = state.RaftEnvelopeCutoverIndex,
        };
}
