using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Disks.Claims;

/// <summary>
/// Reports files and stores missing from the format inventory, and checks listed files against their size limits.
/// </summary>
/// <param name="isRun">Whether only the nodes wrote to the disks. People leave files on those of an audit.</param>
internal sealed class FileClaims(bool isRun, AuditNotes notes)
{
    private readonly Dictionary<InventoryLine, MetadataSize> _listed = [];
    private readonly Dictionary<(string Node, string Name), (MetadataSize Size, DiskImage Image, string Path)>
        _unlisted = [];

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
        var disk = (image.QualifiedNode, image.Label, Places.GroupOf(path));
        if (ListedPaths.Find(Topic.File, path) is not { } line)
        {
            if (ListedPaths.Generalize(path) is not { } name || !FolderMarks.HasAny(image))
                return false;
            _unlisted.TryAdd((image.Node, name), (new(), image, file.Path));
            _unlisted[(image.Node, name)].Size.Add(disk, path, file.Length);
            return isRun;
        }

        if (line.MaxBytes is not { } limit)
            return false;
        _listed.TryAdd(line, new());
        if (file.Length > limit)
            notes.WrongClaim(image, file.Path, line, $"{file.Path} has {file.Length} bytes");
        else if (_listed[line].Add(disk, path, file.Length) is var sum && sum > limit)
            notes.WrongClaim(image, file.Path, line, $"{file.Path} brings the files of that line to {sum} bytes");
        return true;
    }

    /// <summary>Reports the unlisted files, after all were seen.</summary>
    public void Close()
    {
        foreach (var ((_, name), (size, image, path)) in _unlisted)
            Report(image, path, size.Describe($"the file {name}", new InventoryLine(Topic.File, [name])));
    }

    private void Report(DiskImage image, string path, Unlisted format)
    {
        if (!FolderMarks.HasAny(image))
            return;
        if (isRun)
            notes.UnknownFormat(image, path, 0, format);
        else
            notes.NotApplicable("other-files", $"{path} of {image.Node} is unknown, so it was only searched");
    }
}
