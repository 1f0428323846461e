using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters.Volumes;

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

    public string Sidecar => Path.Combine(Root, "encryption", DataPaths.Sidecar);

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
            Directory.CreateDirectory(folder);
            foreach (var inner in Directory.GetDirectories(folder))
                Directory.Delete(inner, recursive: true);
            foreach (var file in Directory.GetFiles(folder))
                File.Delete(file);
        }
    }

    /// <summary>Replaces the node's data and sidecar with those of a disk image.</summary>
    public Task RestoreAsync(DiskImage image, CancellationToken cancellationToken)
    {
        Wipe();
        return WriteAsync(image.Files, cancellationToken);
    }

    /// <inheritdoc cref="IWritableDisk.ReplaceAsync"/>
    public Task ReplaceAsync(string path, IEnumerable<DiskFile> files, CancellationToken cancellationToken)
    {
        var target = Path.Combine(Root, path);
        if (Directory.Exists(target))
            Directory.Delete(target, recursive: true);
        else if (File.Exists(target))
            File.Delete(target);
        return WriteAsync(files, cancellationToken);
    }

    private async Task WriteAsync(IEnumerable<DiskFile> files, CancellationToken cancellationToken)
    {
        foreach (var file in files)
        {
            var target = Path.GetFullPath(Path.Combine(Root, file.Path));
            if (file.Path.Split('/')[0] is not ("data" or "encryption"))
                continue;
            Directory.CreateDirectory(Path.GetDirectoryName(target)!);
            await using var content = file.Open();
            if (file.LinkTarget is { } link)
                File.CreateSymbolicLink(target, link);
            else if (file.IsPipe)
                await SystemTool.RunAsync("mkfifo", "--mode=600", target);
            else
                await SparseCopy.CopyAsync(content, target, cancellationToken);
            if (file is { Mode: { } mode, LinkTarget: null })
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
