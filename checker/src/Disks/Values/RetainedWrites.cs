using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Disks.Values;

/// <summary>
/// Which writes one state of a store must still hold. A compaction drops only versions at or below its retention mark,
/// and keeps the newest of them for each key.
/// </summary>
internal sealed class RetainedWrites(ReplicaState state)
{
    private bool _holdsOld;
    private long _firstNew = long.MaxValue;

    /// <summary>Whether the state reaches back to its retention mark, so that versions may be gone.</summary>
    public bool MayHaveDropped => !state.Meta.RetainsAll && (_holdsOld || _firstNew == long.MaxValue);

    /// <summary>Takes a version of the state, with the value that it holds if that is known.</summary>
    public void Take(StoredRow row, WrittenValue? value)
    {
        if (!state.Meta.Retains(row.CommitTimestamp))
            _holdsOld |= !row.IsLocal;
        else if (value?.Settled is { } settled)
            _firstNew = Math.Min(_firstNew, settled);
    }

    /// <summary>Whether a write must be there. One that began after a version above the mark was acknowledged is above it, too.</summary>
    public bool Includes(WrittenValue value) => !MayHaveDropped || value.Invoked > _firstNew;
}
