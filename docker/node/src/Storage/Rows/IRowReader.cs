namespace Elastickv.Node.Storage.Rows;

/// <summary>Raw rows, ordered by the bytes of their stored keys.</summary>
public interface IRowReader
{
    /// <summary>An upper bound on the commit timestamps of all rows.</summary>
    ulong GreatestTimestamp { get; }

    KeyFormat Keys => KeyFormat.Plain;

    byte[]? Get(ReadOnlySpan<byte> key);

    /// <summary>
    /// Visits the rows with <paramref name="from"/> ≤ stored key &lt; <paramref name="to"/> in that order; an empty
    /// <paramref name="to"/> is no bound. The visitor gets decoded keys.
    /// </summary>
    void Scan<TVisitor>(scoped ReadOnlySpan<byte> from, scoped ReadOnlySpan<byte> to, ref TVisitor visitor)
        where TVisitor : IRowVisitor, allows ref struct;
}
