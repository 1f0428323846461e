using System.ComponentModel;
using Elastickv.Jepsen.Harness.Clusters.Keys;

namespace Elastickv.Jepsen.Harness.Runs.Rollouts;

/// <summary>The data keys of a rollout. Made once: an attempt that is repeated must carry the same bytes, or it would be another key under the same id.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class RolloutKeys(Func<uint, DataKey> create)
{
    public RolloutKeys(ReadOnlyMemory<byte> kek)
        : this(id => DataKey.Create(id, kek.Span))
    {
    }

    public DataKey Storage { get; } = create(1);

    public DataKey Raft { get; } = create(2);

    public DataKey NewStorage { get; } = create(3);

    public DataKey NewRaft { get; } = create(4);
}
