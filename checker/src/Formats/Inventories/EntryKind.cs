namespace Elastickv.Jepsen.Checker.Formats.Inventories;

/// <summary>What follows the tag of a log entry.</summary>
internal enum EntryKind
{
    /// <summary>The inventory lacks the tag.</summary>
    Unlisted,

    /// <summary>Something that is not decoded. Its line says which rows it may write.</summary>
    Opaque,
    Request,
    Batch,

    /// <summary>A change of the encryption keys or their writers.</summary>
    Keys,
}
