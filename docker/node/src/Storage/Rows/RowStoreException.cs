namespace Elastickv.Node.Storage.Rows;

/// <summary>The database refused or failed an operation. A damaged file shows as this, never as a missing row.</summary>
public sealed class RowStoreException(string message) : IOException(message)
{
    /// <summary>Whether another process has the store open.</summary>
    internal bool IsLocked { get; init; }
}
