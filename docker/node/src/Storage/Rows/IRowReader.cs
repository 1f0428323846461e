namespace Elastickv.Node.Storage.Rows;

/// <summary>Raw rows, ordered by the bytes of their keys.</summary>
public interface IRowReader
{
    /// <summary>An upper bound on the commit timestamps of all rows.</summary>
    ulong GreatestTimestamp { get; }

    byte[]? Get(ReadOnlySpan<byte> key);

    /// <summary>Visits the rows with <paramref name="from"/> ≤ key &lt; <paramref name="to"/> in key order; an empty <paramref name="to"/> is no bound.</summary>
    void Scan<TVisitor>(scoped ReadOnlySpan<byte> from, scoped ReadOnlySpan<byte> to, ref TVisitor visitor)
        where TVisitor : IRowVisitor, allows ref struct;
}
