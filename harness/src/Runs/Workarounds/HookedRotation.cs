using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Workarounds;
using Elastickv.Jepsen.Harness.Runs.Rollouts;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Harness.Runs.Workarounds;

/// <summary>A storage rotation that first runs <see cref="WorkaroundHooks.BeforeStorageKeyAsync"/>.</summary>
internal sealed class HookedRotation(IRolloutCall rotation, IReadOnlyList<WorkaroundHooks> workarounds) : IRolloutCall
{
    public string Action => rotation.Action;

    public uint? StorageKey => rotation.StorageKey;

    public bool HasTakenEffect(SidecarStateReport? state) => rotation.HasTakenEffect(state);

    public async Task<PreparedCall> PrepareAsync(
        INode leader, SidecarStateReport? state, TimeSpan limit, CancellationToken cancellationToken)
    {
        if (StorageKey is { } key && state is { ActiveStorageId: not 0 } && !state.WrappedDeksById.ContainsKey(key))
        {
            foreach (var workaround in workarounds)
                await workaround.BeforeStorageKeyAsync(key, leader, limit, cancellationToken);
        }

        return await rotation.PrepareAsync(leader, state, limit, cancellationToken);
    }
}
