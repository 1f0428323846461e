using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Formats.Sidecars;

/// <summary>
/// Locates a node's key sidecar in a disk image by its configured path (spec §4.1), ignoring copies. Without that path,
/// it picks the shallowest <c>keys.json</c>, preferring one in an <c>encryption</c> folder.
/// </summary>
internal static class SidecarFile
{
    private const string Folder = "encryption";

    /// <summary>Returns the disk's sidecar file, or null unless <see cref="Candidates"/> finds exactly one.</summary>
    public static DiskFile? Of(DiskImage image) => Candidates(image) is [var only] ? only : null;

    /// <summary>The files that are equally likely to be the sidecar.</summary>
    public static IReadOnlyList<DiskFile> Candidates(DiskImage image)
    {
        if (image.SidecarPath is { } path)
            return [.. image.Files.Where(file => file.Path == path).Take(1)];
        return image.Files
            .Where(file => file.Path.EndsWith(DataPaths.Sidecar, StringComparison.Ordinal)
                && file.Name == DataPaths.Sidecar)
            .GroupBy(Distance)
            .MinBy(group => group.Key)?
            .ToList() ?? [];
    }

    private static (bool IsElsewhere, int Depth) Distance(DiskFile file)
    {
        var parts = file.Path.Split('/');
        return (parts.Length < 2 || parts[^2] != Folder, parts.Length);
    }
}
