using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Disks.States;

/// <summary>
/// Bounds the Raft index of a Pebble write by the applied-index records before and after its sequence number.
/// </summary>
internal sealed class StoreOrder
{
    private readonly List<(ulong Sequence, ulong Index)> _applied = [];

    /// <summary>Reads the applied-index records from all Pebble tables and logs of an image.</summary>
    public static StoreOrder Of(DiskImage image)
    {
        // Other checkers report unreadable data.
        var ignored = new AuditNotes();
        var order = new StoreOrder();
        DiskWalk.Rows(image, ignored, source =>
        {
            if (source is PebbleRows pebble)
                order._applied.AddRange(
                    Derived.From(source.File, typeof(StoreOrder), () => pebble.Applied().ToList()));
        });
        order._applied.Sort();
        return order;
    }

    /// <summary>
    /// Returns the last applied index recorded up to a Pebble sequence number, or 0 if none is reliable.
    /// </summary>
    public ulong AppliedBefore(ulong sequence)
    {
        // The first may come with a snapshot that was restored, whose other rows are older.
        var next = Next(sequence);
        return next < 2 ? 0 : _applied[next - 1].Index;
    }

    /// <summary>Returns the first applied index recorded after a Pebble sequence number, or null.</summary>
    public ulong? AppliedAfter(ulong sequence) => Next(sequence) is var next && next < _applied.Count ? _applied[next].Index : null;

    /// <summary>Returns the position of the first applied-index record after a sequence number.</summary>
    private int Next(ulong sequence)
    {
        var found = _applied.BinarySearch((sequence, ulong.MaxValue));
        return found < 0 ? ~found : found + 1;
    }
}
