using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Harness.Runs.Rollouts;

/// <summary>Rotates the storage or Raft key to a new data key.</summary>
internal sealed class RotateCall(IClusterControl control, string action, RotateDEKRequest.Types.Purpose purpose, DataKey key) : IRolloutCall
{
    public string Action => action;

    public uint? StorageKey => purpose == RotateDEKRequest.Types.Purpose.Storage ? key.Id : null;

    public uint? RaftKey => purpose == RotateDEKRequest.Types.Purpose.Raft ? key.Id : null;

    public bool HasTakenEffect(SidecarStateReport? state) => ActiveKey(state) == key.Id;

    public async Task<PreparedCall> PrepareAsync(INode leader, SidecarStateReport? state, TimeSpan limit, CancellationToken cancellationToken)
    {
        // The new key has no registrations yet. A process has one epoch per purpose, so take the active key's.
        var proposer = await Proposer.OfAsync(control, leader, state, ActiveKey(state), limit, cancellationToken);
        return new PreparedCall($"key {key.Id}, proposer epoch {proposer.LocalEpoch}", (node, time, stop) => control.RotateAsync(node, purpose, key, proposer, time, stop)) { BringsKeys = true };
    }

    private uint ActiveKey(SidecarStateReport? state) =>
        (purpose == RotateDEKRequest.Types.Purpose.Storage ? state?.ActiveStorageId : state?.ActiveRaftId) ?? 0;
}
