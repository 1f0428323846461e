using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Harness.Clusters.Local;

/// <summary>
/// A node's working folder, containing <c>data/</c>, <c>encryption/keys.json</c> and the log. Created in advance,
/// because elastickv requires the sidecar's directory to exist.
/// </summary>
internal sealed class NodeFolder
{
    public NodeFolder(string root, string runDirectory)
    {
        (Root, RunDirectory) = (root, Path.GetFullPath(runDirectory));
        Directory.CreateDirectory(Data);
        Directory.CreateDirectory(Path.GetDirectoryName(Sidecar)!);
        Directory.CreateDirectory(Temporary);
        Directory.CreateDirectory(Home);
    }

    public string Root { get; }

    /// <summary>The run's folder. <see cref="Root"/> is outside it when the node's files are on tmpfs.</summary>
    public string RunDirectory { get; }

    public string Data => Path.Combine(Root, "data");

    public string Sidecar => Path.Combine(Root, "encryption", "keys.json");

    public string Log => Path.Combine(Root, "node.log");

    /// <summary>
    /// Environment variables that redirect the node's home and temporary files into this folder, so that captures
    /// include them.
    /// </summary>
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

    /// <summary>Deletes the node's data and sidecar. Keeps their folders, which may be mount points.</summary>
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

    /// <summary>Replaces the node's data and sidecar with those of a disk image.</summary>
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

    /// <summary>Replaces the sidecar, or deletes it if the content is null.</summary>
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
