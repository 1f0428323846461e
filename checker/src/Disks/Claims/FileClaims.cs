using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Inventories;

namespace Elastickv.Jepsen.Checker.Disks.Claims;

/// <summary>
/// Reports files and stores missing from the format inventory, and checks listed files against their size limits.
/// </summary>
/// <param name="isRun">Whether only the nodes wrote to the disks. People leave files on those of an audit.</param>
internal sealed class FileClaims(bool isRun, AuditNotes notes)
{
    public void FindStores(DiskImage image)
    {
        foreach (var folder in image.Files.Select(ListedPaths.StoreOf).OfType<string>()
            .Distinct(StringComparer.Ordinal))
        {
            if (ListedPaths.Find(Topic.Store, folder) is null && ListedPaths.Generalize(folder) is { } name)
                Report(image, folder, new Unlisted($"the store {name}", new InventoryLine(Topic.Store, [name])));
        }
    }

    /// <summary>Checks a file of unknown format against the format inventory.</summary>
    /// <returns>Whether the file is dealt with, so its bytes need no other explanation.</returns>
    public bool TryCheck(DiskImage image, DiskFile file)
    {
        var path = $"{ListedPaths.FolderOf(file)}/{file.Name}";
        if (ListedPaths.Find(Topic.File, path) is not { } line)
        {
            return ListedPaths.Generalize(path) is { } name && Report(image, file.Path, new Unlisted(
                $"the file {name}", new InventoryLine(Topic.File, [name]).WithRoomFor(file.Length)));
        }

        if (file.Length > line.MaxBytes)
            notes.WrongClaim(image, file.Path, line, $"{file.Path} has {file.Length} bytes");
        return line.MaxBytes is not null;
    }

    private bool Report(DiskImage image, string path, Unlisted format)
    {
        if (!FolderMarks.HasAny(image))
            return false;
        if (isRun)
            notes.UnknownFormat(image, path, 0, format);
        else
            notes.NotApplicable("other-files", $"{path} of {image.Node} is unknown, so it was only searched");
        return isRun;
    }
}
