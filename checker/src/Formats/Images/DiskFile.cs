using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Formats.Images;

/// <summary>A file of a disk image, opened only while a checker reads it.</summary>
/// <param name="Path">Relative path with <c>/</c>, for example <c>data/n1/wal/0000000000000000-0000000000000000.wal</c>.</param>
/// <param name="Length">Length in bytes.</param>
/// <param name="Open">Opens it for reading from its beginning.</param>
public sealed record DiskFile(string Path, long Length, Func<Stream> Open)
{
    internal static DiskFile Of(string path, byte[] content) => new(
        path, content.Length, () => new MemoryStream(content, 0, content.Length, writable: false, publiclyVisible: true));

    /// <summary>Returns the whole content, without copying it if the file is in memory.</summary>
    internal ReadOnlyMemory<byte> ReadContent()
    {
        using var stream = Open();
        if (stream is MemoryStream memory && memory.TryGetBuffer(out var held))
            return held;
        var bytes = new byte[Length];
        stream.ReadExactly(bytes);
        return bytes;
    }

    /// <summary>Its permission bits, where the capture kept them.</summary>
    public UnixFileMode? Mode { get; init; }

    /// <summary>If set, restoring an image makes a symbolic link to this target in place of the file.</summary>
    internal string? LinkTarget { get; init; }

    /// <summary>Whether restoring an image makes a named pipe in place of the file.</summary>
    internal bool IsPipe { get; init; }

    /// <summary>The path by which its role is told: its own, unless it was recognized under another name.</summary>
    internal string KnownPath { get => field ?? Path; init; }

    /// <summary>The <see cref="Name"/> by which its role is told.</summary>
    internal string KnownName => KnownPath == Path ? Name : KnownPath[(KnownPath.LastIndexOf('/') + 1)..];

    /// <summary>What is unknown about its rows or entries, if the readers of those have failed their control.</summary>
    internal Unlisted? UnknownFormat { get; init; }

    /// <summary>The file name, without the <c> (deleted)</c> suffix of an unlinked but open file.</summary>
    public string Name
    {
        get
        {
            var name = Path[(Path.LastIndexOf('/') + 1)..];
            var mark = name.IndexOf(" (deleted", StringComparison.Ordinal);
            return mark < 0 ? name : name[..mark];
        }
    }
}
