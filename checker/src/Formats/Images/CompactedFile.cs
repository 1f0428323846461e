namespace Elastickv.Jepsen.Checker.Formats.Images;

/// <summary>A file that compaction has shortened, or moved into the archive.</summary>
/// <param name="Path">Its path below the disk's folder.</param>
/// <param name="Length">Its original length.</param>
/// <param name="Stored">How much of its beginning is kept. The rest was zeros.</param>
/// <param name="Compressed">Whether it is in the archive.</param>
internal sealed record CompactedFile(string Path, long Length, long Stored, UnixFileMode Mode, bool Compressed)
{
    public const string PartSuffix = ".jepsen-part";

    /// <summary>
    /// Whether the file is stored with <see cref="PartSuffix"/>, so that other tools do not mistake it for complete.
    /// </summary>
    public bool Renamed { get; init; }

    internal string Suffix => Renamed ? PartSuffix : "";
}
