using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Disks.Values;

/// <summary>
/// Determines which writes a store must still hold after garbage collection, which drops only superseded versions at or
/// below its retention watermark.
/// </summary>
internal sealed class RetainedWrites(ReplicaState state)
{
    private bool _holdsOld;
    private long _firstNew = long.MaxValue;

    /// <summary>Whether garbage collection may have removed versions from this state.</summary>
    public bool MayHaveDropped => !state.Meta.RetainsAll && (_holdsOld || _firstNew == long.MaxValue);

    /// <summary>
    /// Records which side of the retention watermark a row is on, and when its write was acknowledged.
    /// </summary>
    public void Take(StoredRow row, WrittenValue? value)
    {
        if (!state.Meta.Retains(row.CommitTimestamp))
            _holdsOld |= !row.IsLocal;
        else if (value?.Settled is { } settled)
            _firstNew = Math.Min(_firstNew, settled);
    }

    /// <summary>
    /// Checks whether a write must have survived garbage collection. True if nothing was collected. Otherwise the write
    /// must have begun after some write above the retention watermark was acknowledged.
    /// </summary>
    public bool Includes(WrittenValue value) => !MayHaveDropped || value.Invoked > _firstNew;
}
