using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>Reads the bytes around the disk offsets that findings cite.</summary>
internal sealed class DiskExcerpts(ImmutableArray<DiskImage> disks)
{
    private const int Line = 8;
    private const int LinesBefore = 3;
    private const int Length = 18 * Line;

    /// <summary>
    /// Reads an 8-byte-aligned excerpt around a finding's offset. Returns null if it has none or the file is
    /// unreadable.
    /// </summary>
    public DiskExcerpt? Around(Finding finding)
    {
        if (finding is not { File: { } path, Offset: { } offset })
            return null;
        var image = disks.LastOrDefault(disk => disk.Node == finding.Node && (finding.Capture is null || disk.Label == finding.Capture));
        return image?.Files.FirstOrDefault(file => file.Path == path) is { } found ? Read(found, Math.Max(0, (offset / Line - LinesBefore) * Line)) : null;
    }

    private static DiskExcerpt? Read(DiskFile file, long from)
    {
        try
        {
            using var stream = file.Open();
            if (!stream.CanSeek || from >= stream.Length)
                return null;
            stream.Position = from;
            var bytes = new byte[Length];
            return new DiskExcerpt(from, bytes[..stream.ReadAtLeast(bytes, Length, throwOnEndOfStream: false)]);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
