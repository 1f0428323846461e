using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Harness.Clusters.Local;

/// <summary>
/// The folder of one node, its working folder, with everything it leaves on disk: <c>data/</c>, <c>encryption/keys.json</c> and its log. Made beforehand,
/// because the real node wants the sidecar's directory to exist.
/// </summary>
internal sealed class NodeFolder
{
    public NodeFolder(string root)
    {
        Root = root;
        Directory.CreateDirectory(Data);
        Directory.CreateDirectory(Path.GetDirectoryName(Sidecar)!);
        Directory.CreateDirectory(Temporary);
        Directory.CreateDirectory(Home);
    }

    public string Root { get; }

    public string Data => Path.Combine(Root, "data");

    public string Sidecar => Path.Combine(Root, "encryption", "keys.json");

    public string Log => Path.Combine(Root, "node.log");

    /// <summary>Leads what a node writes outside its data into this folder, where captures see it.</summary>
    public Dictionary<string, string> Variables => new(StringComparer.Ordinal)
    {
        ["TMPDIR"] = Temporary,
        ["HOME"] = Home,
        ["XDG_CACHE_HOME"] = $"{Home}/.cache",
        ["XDG_CONFIG_HOME"] = $"{Home}/.config",
        ["XDG_DATA_HOME"] = $"{Home}/.local/share",
        ["XDG_STATE_HOME"] = $"{Home}/.local/state",
    };

    private string Temporary => Path.Combine(Root, "tmp");

    private string Home => Path.Combine(Root, "home");

    /// <summary>Removes its data and keys. The folders stay, for they may be mounted.</summary>
    public void Wipe()
    {
        foreach (var folder in new[] { Data, Path.GetDirectoryName(Sidecar)! })
        {
            foreach (var inner in Directory.GetDirectories(folder))
                Directory.Delete(inner, recursive: true);
            foreach (var file in Directory.GetFiles(folder))
                File.Delete(file);
        }
    }

    /// <summary>Replaces its data and keys by what an image of this node holds.</summary>
    public async Task RestoreAsync(DiskImage image, CancellationToken cancellationToken)
    {
        Wipe();
        foreach (var file in image.Files)
        {
            var target = Path.GetFullPath(Path.Combine(Root, file.Path));
            if (file.Path.Split('/')[0] is not ("data" or "encryption"))
                continue;
            Directory.CreateDirectory(Path.GetDirectoryName(target)!);
            await using var content = file.Open();
            await SparseCopy.CopyAsync(content, target, cancellationToken);
            if (file.Mode is { } mode)
                File.SetUnixFileMode(target, mode);
        }
    }

    public async Task<byte[]?> ReadSidecarAsync(CancellationToken cancellationToken)
    {
        try
        {
            return await File.ReadAllBytesAsync(Sidecar, cancellationToken);
        }
        catch (FileNotFoundException)
        {
            return null;
        }
    }

    /// <summary>Null removes it.</summary>
    public async Task WriteSidecarAsync(byte[]? content, CancellationToken cancellationToken)
    {
        File.Delete(Sidecar);
        if (content is null)
            return;
        await using var file = new FileStream(Sidecar, new FileStreamOptions
        {
            Mode = FileMode.CreateNew,
            Access = FileAccess.Write,
            UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite,
        });
        await file.WriteAsync(content, cancellationToken);
    }
}
