using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Checker.Formats.Accounts;

/// <summary>The byte ranges of a file that hold valid content or expected leftovers.</summary>
internal sealed class FileAccount
{
    /// <summary>The ranges that parse as valid content.</summary>
    public ByteRanges Parsed { get; } = new();

    /// <summary>
    /// The ranges of legitimate residue: old data in a recycled log, the torn tail of a log or snapshot, and free
    /// database pages.
    /// </summary>
    public ByteRanges Residue { get; } = new();
}
