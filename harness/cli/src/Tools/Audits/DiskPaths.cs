using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Tools.Audits;

/// <summary>Opens the paths of the command line: folders, archives, single files. Archives stay unpacked in a private folder until this is disposed.</summary>
internal sealed class DiskPaths(long? unpackedBytes, CancellationToken stop) : IDisposable
{
    private const int HeaderSize = 512;

    private static readonly ImmutableArray<(string Name, byte[] Magic)> UnsupportedFormats =
        [("bzip2", "BZh"u8.ToArray()), ("zip", "PK\x03\x04"u8.ToArray())];

    private readonly List<TarImage> _archives = [];

    /// <exception cref="BadInputException">The path does not exist, cannot be read, or holds several nodes of which none has this name.</exception>
    public DiskPart Open(string option, NodePath argument)
    {
        try
        {
            return WithArchivedBackups(SelectNode(option, argument, Read(option, argument)));
        }
        catch (InvalidDataException exception) when (exception.InnerException is OverflowException)
        {
            throw new BadInputException(
                $"{option} {argument.Node}={argument.Path} has too large an archive ({exception.Message}): raise "
                    + "--max-unpacked, or unpack it first.",
                exception);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or InvalidDataException)
        {
            throw new BadInputException($"{option} {argument.Node}={argument.Path} cannot be read: {exception.Message.TrimEnd('.')}: copy it again.", exception);
        }
    }

    public void Dispose()
    {
        foreach (var archive in _archives)
            archive.Dispose();
    }

    private DiskPart Read(string option, NodePath argument)
    {
        var path = argument.Path;
        if (Directory.Exists(path))
        {
            var image = FolderImage.Read(argument.Node, "", path);
            return new DiskPart(path, Path.GetFullPath(path), image.Files) { Beside = image.Beside, Unseen = image.Unseen };
        }

        if (!File.Exists(path))
            throw new BadInputException(
                $"{option} {argument.Node}={path}: there is no such folder or file: pass the path of the node's copied "
                    + "files.");
        if (!FolderImage.IsFile(path))
            throw new BadInputException(
                $"{option} {argument.Node}={path} is a pipe, socket or device: save its contents to a file and pass "
                    + "that.");
        if (!IsArchive(option, argument))
            return new DiskPart(path, Path.GetDirectoryName(Path.GetFullPath(path)), [FolderImage.File(Path.GetFileName(path), path)]);
        using var stream = new CancellableFile(path, stop);
        var archive = TarImage.ReadUpTo(stream, unpackedBytes);
        _archives.Add(archive);
        return new DiskPart(path, Folder: null, archive.Files) { Beside = archive.Beside, Unseen = archive.Unseen };
    }

    /// <summary>Replaces archives of backups by their files. The archives' own bytes are still searched.</summary>
    private DiskPart WithArchivedBackups(DiskPart part)
    {
        var (files, beside) = (new List<DiskFile>(), part.Beside.ToList());
        foreach (var file in part.Files)
        {
            var members = UnpackBackup(file);
            files.AddRange(members.Select(member => member with { Path = $"{file.Path}/{member.Path}" }));
            (members.IsEmpty ? files : beside).Add(file);
        }

        return new DiskPart(part.Path, part.Folder, [.. files]) { Beside = [.. beside], Unseen = part.Unseen };
    }

    private ImmutableArray<DiskFile> UnpackBackup(DiskFile file)
    {
        if (file.Name.Split('.') is not ([_, .., "tar" or "tgz" or "txz" or "tzst"] or [_, .., "tar", _]))
            return [];
        try
        {
            // Closing the file ends the reading, which removes what was unpacked.
            using var stream = file.Open();
            using var abort = stop.Register(stream.Dispose);
            _archives.Add(TarImage.ReadUpTo(stream, unpackedBytes));
            var members = _archives[^1].Files;
            return Backups.AreAmong(members) && !Backups.HasNodeData(members) ? members : [];
        }
        catch (Exception e) when (e.InnerException is not OverflowException
            && e is IOException or UnauthorizedAccessException or InvalidDataException or ObjectDisposedException)
        {
            // The checkers report it as a file that they cannot read.
            stop.ThrowIfCancellationRequested();
            return [];
        }
    }

    private static DiskPart SelectNode(string option, NodePath argument, DiskPart part)
    {
        var inner = part;
        while (inner.OnlyFolder is { } folder)
            inner = inner.Below(folder);
        if (inner.Nodes is not { IsEmpty: false } nodes)
            return part;
        return nodes.Contains(argument.RaftId)
            ? inner.Below(argument.RaftId)
            : throw new BadInputException(
                $"{option} {argument.Node}={argument.Path} contains the disks of several nodes: name one of "
                    + $"{string.Join(", ", nodes)}.");
    }

    /// <summary>Detects a tar archive by its magic bytes, regardless of the file name.</summary>
    /// <exception cref="BadInputException">The compression format is unsupported.</exception>
    private static bool IsArchive(string option, NodePath argument)
    {
        Span<byte> buffer = stackalloc byte[HeaderSize];
        using var stream = File.OpenRead(argument.Path);
        var head = buffer[..stream.ReadAtLeast(buffer, buffer.Length, throwOnEndOfStream: false)];
        if (TarImage.Begins(head))
            return true;
        foreach (var (name, magic) in UnsupportedFormats)
        {
            if (head.StartsWith(magic))
                throw new BadInputException(
                    $"{option} {argument.Node}={argument.Path} is compressed with {name}, which is not supported: "
                        + "unpack it, or repack it with 'tar czf'.");
        }

        return false;
    }
}
