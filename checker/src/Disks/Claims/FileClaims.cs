using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Claims;

/// <summary>
/// Reports files and stores missing from the format inventory, and checks listed files against their size limits.
/// </summary>
internal sealed class FileClaims(AuditNotes notes)
{
    private readonly Dictionary<InventoryLine, MetadataSize> _listed = [];
    private readonly Dictionary<string, MetadataSize> _unlisted = new(StringComparer.Ordinal);

    public void FindStores(DiskImage image)
    {
        foreach (var folder in image.Files.Where(file => file.KnownPath == file.Path).Select(ListedPaths.StoreOf)
            .OfType<string>().Distinct(StringComparer.Ordinal))
        {
            if (ListedPaths.Find(Topic.Store, folder) is null && ListedPaths.Generalize(image, folder) is { } name
                && FolderMarks.HasAny(image))
                notes.SwitchOff(BlindChecks.KnownFiles, new($"the store {name}", new(Topic.Store, [name])));
        }
    }

    /// <summary>Checks a file of unknown format against the format inventory.</summary>
    /// <param name="unlisted">The disk's bytes in unlisted files of this name; 0 for any other file.</param>
    /// <returns>Whether a line limits the file's size, so that its bytes need no other explanation.</returns>
    public bool TryCheck(DiskImage image, DiskFile file, out long unlisted)
    {
        unlisted = 0;
        var path = $"{ListedPaths.FolderOf(file)}/{file.Name}";
        var disk = (image.QualifiedNode, image.Label, Places.GroupOf(file.KnownPath));
        if (ListedPaths.Find(Topic.File, path) is not { } line)
        {
            if (ListedPaths.Generalize(image, path) is not { } name || !FolderMarks.HasAny(image))
                return false;
            _unlisted.TryAdd(name, new());
            unlisted = _unlisted[name].Add(disk, path, file.Length);
            return false;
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
        foreach (var (name, size) in _unlisted)
            notes.SwitchOff(BlindChecks.KnownFiles, size.Describe($"the file {name}", new(Topic.File, [name])));
    }
}
