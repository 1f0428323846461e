using System.Security.Cryptography;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Clusters.Builds;

/// <summary>A program as it was when it was named.</summary>
/// <remarks>
/// It is started by its own path for as long as that is unchanged. After that, its content, which is held open, is
/// restored in a <see cref="MirrorFolder"/>. Its <see cref="BuildParts"/> are started by their paths, and so must stay
/// as they are.
/// </remarks>
internal sealed class BuildFile : IDisposable
{
    /// <summary>Begins the part of an <see cref="Identity"/> that no other command has.</summary>
    public const char Unidentified = '+';

    private readonly Lock _lock = new();
    private readonly string _path;
    private readonly string _target;
    private readonly FileStamp _stamp;
    private readonly Stream _content;
    private readonly Dictionary<string, (FileStamp Stamp, string Digest)> _parts = new(StringComparer.Ordinal);
    private MirrorFolder? _mirror;
    private string? _restored;

    public BuildFile(string path)
    {
        (_path, _stamp) = (path, FileStamp.Read(path));
        _target = File.ResolveLinkTarget(path, returnFinalTarget: true)?.FullName ?? path;

        // Scripts are often rewritten in place, which an open file would not survive.
        _content = new FileInfo(_target).Length <= BuildParts.MaxScriptBytes
            ? new MemoryStream(File.ReadAllBytes(path))
            : Open(path);
        Digest = Hash(_content);
        foreach (var part in BuildParts.List(path))
            _parts[part] = (FileStamp.Read(part), Hash(part));
        HidesProgram = BuildParts.HidesProgram(path);
        WholeDigest = _parts.Count == 0
            ? Digest
            : Convert.ToHexStringLower(SHA256.HashData(
                Convert.FromHexString(Digest + string.Concat(_parts.Values.Select(part => part.Digest)))));
        Identity = HidesProgram ? $"{WholeDigest}{Unidentified}{Guid.NewGuid():N}" : WholeDigest;
    }

    /// <summary>The SHA-256 of the file.</summary>
    public string Digest { get; }

    /// <summary>The digest of the file and its parts. It changes with the binary behind an unchanged wrapper.</summary>
    public string WholeDigest { get; }

    /// <summary>The name of its stored results. If it hides its program, only this command finds them.</summary>
    public string Identity { get; }

    /// <summary>Whether it is a wrapper whose program cannot be found, so that a rebuild goes unnoticed.</summary>
    public bool HidesProgram { get; }

    /// <summary>Whether the path leads to a file with content that this user can read.</summary>
    public static bool CanRead(string path)
    {
        try
        {
            // Pipes and devices have no size, and opening one may block.
            using var file = File.Exists(path) && FileStamp.Read(path).Size > 0 ? Open(path) : null;
            return file is not null;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    /// <summary>Returns the path at which the program is what it was.</summary>
    /// <exception cref="IOException">There is none.</exception>
    public string Locate()
    {
        lock (_lock)
        {
            foreach (var (part, (stamp, digest)) in _parts.ToList())
            {
                var now = FileStamp.Read(part);
                if (now != stamp && (!CanRead(part) || Hash(part) != digest))
                    throw new IOException($"it starts {part}, which was replaced");
                _parts[part] = (now, digest);
            }

            return _restored ?? (FileStamp.Read(_path) == _stamp ? _path : _restored = Restore());
        }
    }

    public void Dispose()
    {
        _content.Dispose();
        _mirror?.Dispose();
    }

    private static FileStream Open(string path) =>
        new(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);

    private static string Hash(Stream content) => Convert.ToHexStringLower(SHA256.HashData(content));

    private static string Hash(string path)
    {
        using var file = Open(path);
        return Hash(file);
    }

    private string Restore()
    {
        if (!FolderSpace.AllowsPrograms(Path.GetTempPath()))
            throw new IOException($"{Path.GetTempPath()} allows no programs, so the first build cannot be kept there");
        _mirror ??= new MirrorFolder();
        var copy = _mirror.Vacate(_target);
        _content.Position = 0;
        using (var file = File.Create(copy))
            _content.CopyTo(file);
        if (Hash(copy) != Digest)
            throw new IOException("its file was overwritten in place");
        File.SetUnixFileMode(copy, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        return _path == _target ? copy : File.CreateSymbolicLink(_mirror.Vacate(_path), copy).FullName;
    }
}
