using Elastickv.Jepsen.Harness.Clusters.Keys;

namespace Elastickv.Jepsen.Harness.Runs.Rollouts;

/// <summary>
/// The four data keys of a rollout. They are generated once, because a retry must send the same key under the same id.
/// </summary>
internal sealed class RolloutKeys(Func<uint, DataKey> create)
{
    public DataKey Storage { get; } = create(1);

    public DataKey Raft { get; } = create(2);

    public DataKey NewStorage { get; } = create(3);

    public DataKey NewRaft { get; } = create(4);
}
