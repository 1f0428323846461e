namespace Elastickv.Jepsen.Checker.Disks.Logs;

/// <summary>A row that every replica should hold according to the Raft log.</summary>
/// <param name="Index">The entry that writes it.</param>
/// <param name="Name">Its key without the version, as a report shows it.</param>
/// <param name="UserKey">Digest of its key without the version.</param>
/// <param name="Commit">Its version.</param>
/// <param name="Plaintext">Digest of its value; null for a deletion.</param>
internal sealed record LoggedRow(ulong Index, string Name, UInt128 UserKey, ulong Commit, UInt128? Plaintext)
{
    /// <summary>
    /// The log position of the request that wrote the row. Requests in one entry can share a version.
    /// </summary>
    public int Request { get; init; }

    /// <summary>
    /// Whether the log proves that the row was written, with no possible conflict or earlier attempt.
    /// </summary>
    public bool IsCertain { get; init; }

    /// <summary>Whether the log shows a reason why its request may have written nothing: a conflict, or an earlier attempt.</summary>
    public bool MayBeRefused { get; init; }

    /// <summary>
    /// Whether the row's stored timestamp may exceed <c>Commit</c>, because a log entry that is no longer available may
    /// have used <c>Commit</c> already.
    /// </summary>
    public bool MayRise { get; init; }
}
