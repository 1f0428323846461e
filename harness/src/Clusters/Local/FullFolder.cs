using System.Collections.Immutable;
using System.Diagnostics;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Clusters.Local;

/// <summary>Puts a folder on a file system without free space, until it is disposed. It needs no root.</summary>
/// <remarks>
/// A child process mounts a small tmpfs in its own user and mount namespaces, and the folder becomes a link to that
/// process's working directory. So the mount ends with the process, and no other program sees it.
/// </remarks>
internal sealed class FullFolder : IDisposable
{
    private const string Script = "mount -t tmpfs -o size=256k,mode=700 full \"$0\" && cd \"$0\" && echo $$ "
        + "&& exec sleep infinity";

    private readonly Process _owner;
    private readonly string _folder, _mount;
    private FileStream? _filler;

    private FullFolder(Process owner, string folder, string mount) =>
        (_owner, _folder, _mount) = (owner, folder, mount);

    private string Original => $"{_folder}.original";

    /// <summary>Mounts the file system. The folder stays as it is until <see cref="Fill"/> is called.</summary>
    /// <exception cref="NotSupportedException">This user cannot create namespaces.</exception>
    public static async Task<FullFolder> MountAsync(string folder, CancellationToken stop)
    {
        var owner = new ProcessCommand(
            "env",
            ["unshare", "--map-root-user", "--mount", "sh", "-c", Script, Path.GetDirectoryName(folder)!],
            Folder: "/",
            ImmutableDictionary<string, string>.Empty).Start();
        var mounted = new FullFolder(
            owner, folder, $"/proc/{await owner.StandardOutput.ReadLineAsync(CancellationToken.None)}/cwd");
        if (Directory.Exists(mounted._mount) && !stop.IsCancellationRequested)
            return mounted;
        mounted.Dispose();
        stop.ThrowIfCancellationRequested();
        throw new NotSupportedException("user namespaces");
    }

    /// <summary>Moves the folder's files there, and uses up the rest of the space.</summary>
    public void Fill()
    {
        var filler = Path.Combine(_mount, "filler");
        Directory.Move(_folder, Original);

        // The file keeps its blocks while it is open, and the node does not see it.
        _filler = new(filler, FileMode.CreateNew, FileAccess.Write, FileShare.Delete, bufferSize: 0);
        File.Delete(filler);
        MoveFiles(Original, _mount);
        Directory.CreateSymbolicLink(_folder, _mount);
        try
        {
            while (true)
                _filler.Write(new byte[Environment.SystemPageSize]);
        }
        catch (IOException)
        {
            // No block is left.
        }
    }

    /// <summary>Moves the files back, as they are now.</summary>
    public void Dispose()
    {
        using (_owner)
        {
            if (_filler is not null)
            {
                _filler.Dispose();
                MoveFiles(_mount, Original);
                File.Delete(_folder);
                Directory.Move(Original, _folder);
            }

            _owner.Kill();
        }
    }

    private static void MoveFiles(string source, string target)
    {
        foreach (var file in Directory.GetFiles(source))
            File.Move(file, Path.Combine(target, Path.GetFileName(file)));
    }
}
