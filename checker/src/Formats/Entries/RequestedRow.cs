namespace Elastickv.Jepsen.Checker.Formats.Entries;

/// <summary>A row write or deletion requested by a Raft log entry.</summary>
/// <param name="UserKey">Its key without the version.</param>
/// <param name="Value">The plain value; null for a deletion.</param>
internal readonly record struct RequestedRow(ReadOnlyMemory<byte> UserKey, ReadOnlyMemory<byte>? Value)
{
    /// <summary>Whether it deletes every row whose key begins with <see cref="UserKey"/>.</summary>
    public bool IsPrefix { get; init; }
}
