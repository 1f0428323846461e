namespace Elastickv.Jepsen.Checker.Disks.Logs;

/// <summary>A row that the log tells every replica to hold.</summary>
/// <param name="Index">The entry that writes it.</param>
/// <param name="Name">Its key without the version, as a report shows it.</param>
/// <param name="UserKey">Digest of its key without the version.</param>
/// <param name="Commit">Its version.</param>
/// <param name="Plaintext">Digest of its value; null for a deletion.</param>
internal sealed record LoggedRow(ulong Index, string Name, UInt128 UserKey, ulong Commit, UInt128? Plaintext)
{
    /// <summary>The position of its request in the log. Requests of one entry can share a version.</summary>
    public int Request { get; init; }

    /// <summary>Whether nothing can have kept its entry from writing.</summary>
    public bool IsCertain { get; init; }

    /// <summary>Whether the log shows a reason why its request may have written nothing: a conflict, or an earlier attempt.</summary>
    public bool MayBeRefused { get; init; }

    /// <summary>Whether an entry that no log holds may have made the node raise its version.</summary>
    public bool MayRise { get; init; }
}
