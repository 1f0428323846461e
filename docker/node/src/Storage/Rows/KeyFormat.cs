namespace Elastickv.Node.Storage.Rows;

/// <summary>How files hold a <see cref="RowKey"/>. A store's other formats follow from it.</summary>
public enum KeyFormat
{
    /// <summary>Unchanged.</summary>
    Plain,

    /// <summary>
    /// Upstream's MVCC v2: <c>00 ‖ name</c> for metadata, and <c>01 ‖ key ‖ 00 01 ‖ BE8(NOT commit_ts)</c> for a
    /// version, where FF follows each 00 of the key.
    /// </summary>
    Upstream,
}
