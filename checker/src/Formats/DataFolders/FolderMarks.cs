using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Formats.DataFolders;

/// <summary>
/// The marker files of every data folder (spec §12.5). An image with any of them is treated as a copy of the whole
/// folder.
/// </summary>
internal static class FolderMarks
{
    private static readonly string[] Names = [DataPaths.Engine, DataPaths.Peers];

    /// <summary>Checks whether an image has a marker file, which indicates a whole data folder.</summary>
    public static bool HasAny(DiskImage image) => image.Files.Any(file => Names.Contains(file.Name));

    public static IEnumerable<string> Missing(DiskImage image) => Names.Where(name => !image.Files.Any(file => file.Name == name));
}
