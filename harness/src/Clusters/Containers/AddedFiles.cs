using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>Collects the files that a node has created outside its volumes, as <c>docker diff</c> lists them.</summary>
/// <param name="folder">The node's run folder, which holds the files until the final capture.</param>
internal sealed class AddedFiles(EngineClient engine, string folder)
{
    private const string Name = "elsewhere";
    private const int MaxFiles = 200;

    private static readonly string[] EnginePaths =
    [
        "/dev", "/proc", "/sys", "/.dockerenv", "/run/.containerenv", "/etc/hosts", "/etc/hostname", "/etc/mtab",
        "/etc/resolv.conf", "/sbin/docker-init", "/usr/sbin/docker-init",
    ];

    private int _containers;

    /// <summary>The reason why some files were not collected; null if all were.</summary>
    public string? CollectionError { get; private set; }

    /// <summary>
    /// Selects the added paths to copy. Excludes non-empty folders, mounts (one holds the KEK), and core dumps, which
    /// depend on host settings.
    /// </summary>
    public static List<string> Choose(IReadOnlyList<string> added, IEnumerable<string> mounts)
    {
        var parents = added.Select(path => Path.GetDirectoryName(path)).ToHashSet(StringComparer.Ordinal);
        string[] foreign = [.. mounts, .. EnginePaths];
        return
        [
            .. from path in added
               where !parents.Contains(path) && Path.GetFileName(path).Split('.')[0] != "core"
               where !Array.Exists(foreign, mount => IsWithin(path, mount) || IsWithin(mount, path))
               select path,
        ];

        static bool IsWithin(string path, string root) => $"{path}/".StartsWith($"{root}/", StringComparison.Ordinal);
    }

    /// <summary>
    /// Copies a container's added files to a numbered folder. Call this before removing the container.
    /// </summary>
    public async Task CollectAsync(string container, CancellationToken cancellationToken)
    {
        var target = $"{folder}/{Name}/{++_containers}";
        try
        {
            var added = await engine.Containers.ListAddedAsync(container, cancellationToken);
            var mounts = (await engine.Containers.InspectAsync(container, cancellationToken)).Mounts;
            var paths = Choose(added, (mounts ?? []).Select(mount => mount.Destination));
            if (paths.Count > MaxFiles)
                CollectionError = $"only {MaxFiles} of {paths.Count} were copied";
            foreach (var path in paths.Take(MaxFiles))
            {
                await engine.Containers.ReadArchiveAsync(
                    container, path, tar => DiskExport.UnpackAsync(tar, Place, cancellationToken), cancellationToken);

                // Only a plain file is taken, never the contents of a folder.
                string? Place(IReadOnlyList<string> parts) =>
                    parts.Count == 1 ? target + Path.GetFullPath(path, "/") : null;
            }
        }
        catch (Exception e) when (e is EngineException { Status: not null } or InvalidDataException)
        {
            CollectionError = e.Message;
        }
    }

    public void MoveTo(string capture)
    {
        var source = Path.Combine(folder, Name);
        if (!Directory.Exists(source))
            return;
        var target = Directory.CreateDirectory(Path.Combine(capture, Name)).FullName;
        foreach (var container in Directory.GetDirectories(source))
            Directory.Move(container, Path.Combine(target, Path.GetFileName(container)));
    }
}
