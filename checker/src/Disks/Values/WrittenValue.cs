namespace Elastickv.Jepsen.Checker.Disks.Values;

/// <summary>A value that a client wrote, with the history indexes of its invocation and acknowledgement.</summary>
/// <param name="Key">The user's key.</param>
/// <param name="Phase">The last phase that was confirmed before the write was invoked.</param>
/// <param name="Invoked">The invocation's index, or null if unknown.</param>
/// <param name="Acknowledged">Index of the first acknowledgement, null for a write that has none or whose place is not known.</param>
internal sealed record WrittenValue(string Key, ReadOnlyMemory<byte> Bytes, string Phase, long? Invoked, long? Acknowledged)
{
    public long? Acknowledged { get; private set; } = Acknowledged;

    /// <summary>
    /// The history index by which all writes of this value were acknowledged, or null if one is indeterminate.
    /// </summary>
    public long? Settled { get; private set; } = Acknowledged;

    /// <summary>Whether every write of this value definitely failed.</summary>
    public bool Failed { get; set; }

    /// <summary>Whether the value is its key's entire content, rather than an element of a collection.</summary>
    public bool IsWhole { get; init; } = true;

    /// <summary>The number of times clients wrote this value to this key.</summary>
    public int Writes { get; private set; } = 1;

    /// <summary>Records another write of the same value to the same key.</summary>
    public void AddWrite(bool failed, long? acknowledged)
    {
        Writes++;
        Failed &= failed;
        Acknowledged ??= acknowledged;
        if (!failed)
            Settled = Settled is { } before && acknowledged is { } now ? Math.Max(before, now) : null;
    }
}
