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

    /// <summary>Checks whether an image is a whole data folder. Its markers may have new names.</summary>
    public static bool HasAny(DiskImage image) => image.Files.Any(file => Names.Contains(file.Name))
        || (Places.Has(image, Place.RaftLog) && Places.Has(image, Place.Store) && HasOtherNames(image));

    public static IEnumerable<string> Missing(DiskImage image) =>
        Names.Where(name => !image.Files.Any(file => file.Name == name) && !HasOtherNames(image));

    /// <summary>Checks whether an image has unknown files, which may be missing ones under new names.</summary>
    public static bool HasOtherNames(DiskImage image) => image.Files.Any(file =>
        Places.Of(file.KnownPath) is Place.Other or Place.Snapshots
        && ListedPaths.Find(Topic.File, file.KnownPath) is not { Place: null }
        && ListedPaths.Generalize(image, file.Path) is not null);
}
