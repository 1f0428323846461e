namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>The payload type that a Raft log entry's tag byte indicates.</summary>
internal enum EntryKind
{
    /// <summary>The entry's tag byte is not in the format inventory.</summary>
    Unlisted,

    /// <summary>A payload that is not decoded. Its inventory entry lists the rows that it may write.</summary>
    Opaque,
    Request,
    Batch,

    /// <summary>A change of the encryption keys or their writers.</summary>
    Keys,
}
