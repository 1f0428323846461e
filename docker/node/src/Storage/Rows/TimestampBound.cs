namespace Elastickv.Node.Storage.Rows;

/// <summary>
/// A thread-safe upper bound on a store's commit timestamps. Point reads seek to it, skipping rows of longer keys that
/// sort before the key's own versions.
/// </summary>
internal sealed class TimestampBound(ulong value)
{
    private ulong _value = value;

    public ulong Value => Volatile.Read(ref _value);

    /// <summary>Raises the bound. Must be called before a row with this timestamp becomes visible.</summary>
    public void Raise(ulong timestamp)
    {
        ulong seen = Value;
        while (timestamp > seen)
        {
            ulong found = Interlocked.CompareExchange(ref _value, timestamp, seen);
            if (found == seen)
                return;
            seen = found;
        }
    }
}
