using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Harness.Clusters.Admin;

internal static class StateReplies
{
    public static KeysReported Describe(this SidecarStateReport state, Probe probe) =>
        new(probe.Name, state.ActiveStorageId, state.ActiveRaftId, [.. state.WrappedDeksById.Keys])
        {
            StorageEnvelope = state.StorageEnvelopeActive,
            RaftCutover = state.RaftEnvelopeCutoverIndex,
        };

    public static KeysReported Describe(this ResyncSidecarResponse reply, Probe probe, ulong writer) =>
        new(probe.Name, reply.ActiveStorageId, reply.ActiveRaftId, [.. reply.WrappedDeksById.Keys])
        {
            Writer = writer,
            Epochs = reply.WriterRegistryForCaller.ToImmutableSortedDictionary(),
        };
}
