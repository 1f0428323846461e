namespace Elastickv.Jepsen.Checker.Formats.Rows;

internal enum RowKind
{
    /// <summary>A version of a key (spec §2.2).</summary>
    Version,

    /// <summary>A row of the writer registry (spec §5.1).</summary>
    Registry,

    /// <summary>The store's own bookkeeping (spec §2.8).</summary>
    Meta,

    /// <summary>A row that matches no known format.</summary>
    Unknown,
}
