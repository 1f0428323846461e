using Elastickv.Jepsen.Checker.Formats.Images;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>
/// Converts a node's disk image to a tar archive for restoring its volumes. Includes folder entries, so that the node's
/// user owns the folders.
/// </summary>
internal static class ImageArchive
{
    private const UnixFileMode UsualMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    public static VolumeArchive Of(DiskImage image, ImageUser owner)
    {
        var archive = new VolumeArchive(owner);
        var folders = new HashSet<string>(StringComparer.Ordinal) { NodePaths.Data, NodePaths.SidecarFolder };
        foreach (var file in image.Files)
        {
            if (NodePaths.OfCopy(file.Path) is not { } path)
                continue;
            foreach (var folder in AncestorFolders(path).Where(folders.Add))
                archive.Folder(folder[1..]);
            using var content = file.Open();
            _ = file switch
            {
                { LinkTarget: { } target } => archive.Link(path[1..], target),
                { IsPipe: true } => archive.Pipe(path[1..]),
                _ => archive.File(path[1..], content, file.Mode ?? UsualMode),
            };
        }

        return archive;
    }

    /// <summary>Returns a file's ancestor folders below the volume root, outermost first.</summary>
    private static IEnumerable<string> AncestorFolders(string path)
    {
        var root = path.StartsWith(NodePaths.Data, StringComparison.Ordinal) ? NodePaths.Data : NodePaths.SidecarFolder;
        for (var end = path.IndexOf('/', root.Length + 1); end > 0; end = path.IndexOf('/', end + 1))
            yield return path[..end];
    }
}
