using System.Globalization;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Formats.DataFolders;

/// <summary>Classifies files by their location in the data directory (spec §12.5).</summary>
internal static class Places
{
    private const int SegmentStem = 33;

    private static ReadOnlySpan<byte> ElfMagic => [0x7F, (byte)'E', (byte)'L', (byte)'F'];

    /// <summary>Classifies a file by its path within a disk image.</summary>
    public static Place Of(string path)
    {
        var parts = path.Split('/');
        foreach (var directory in parts.AsSpan(0, parts.Length - 1))
        {
            switch (directory)
            {
                case DataPaths.Wal when IsSegment(parts[^1]):
                    return Place.RaftLog;
                case DataPaths.Store:
                    return Place.Store;
                case DataPaths.Snapshots:
                    return Place.Snapshots;
                case "encryption":
                    return Place.Sidecar;
            }
        }

        var name = parts[^1];
        if (name.StartsWith(DataPaths.Sidecar, StringComparison.Ordinal))
            return Place.Sidecar;
        if (IsInScratchStore(path))
            return Place.Other;
        if (IsDump(name))
            return Place.Dump;
        return name.EndsWith(".log", StringComparison.Ordinal) || name.Contains(".log ", StringComparison.Ordinal) ? Place.NodeLog : Place.Other;
    }

    public static bool Has(DiskImage image, Place place) => image.Files.Any(file => Of(file.KnownPath) == place);

    /// <summary>Classifies a file by its path, also recognizing core dumps by their header.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    internal static Place Of(DiskFile file)
    {
        var place = Of(file.KnownPath);
        return place == Place.Other && IsCore(file) ? Place.Dump : place;
    }

    /// <summary>
    /// Checks whether a name belongs to the Raft WAL: <c>SEQUENCE-INDEX.wal</c>, a preallocated <c>NUMBER.tmp</c>, or a
    /// <c>.wal.broken</c> copy left by a repair.
    /// </summary>
    private static bool IsSegment(string name)
    {
        var mark = name.IndexOf(" (deleted", StringComparison.Ordinal);
        var file = mark < 0 ? name : name[..mark];
        if (file.EndsWith($"{DataPaths.SegmentExtension}.broken", StringComparison.Ordinal))
            file = Path.GetFileNameWithoutExtension(file);
        var stem = Path.GetFileNameWithoutExtension(file);
        return Path.GetExtension(file) switch
        {
            DataPaths.SegmentExtension => stem.Length == SegmentStem && stem[SegmentStem / 2] == '-'
                && stem.Count(char.IsAsciiHexDigitLower) == SegmentStem - 1,
            ".tmp" => stem.Length > 0 && stem.All(char.IsAsciiDigit),
            _ => false,
        };
    }

    /// <summary>Checks whether a name is one that Linux, Go, .NET or the JVM uses for memory dumps.</summary>
    private static bool IsDump(string name) =>
        name is "core" || name.StartsWith("core.", StringComparison.Ordinal) || name.StartsWith("core_", StringComparison.Ordinal)
        || Path.GetExtension(name) is ".core" or ".dmp" or ".mdmp" or ".hprof" or ".pprof" or ".gcdump";

    /// <summary>Checks whether a file has an ELF core dump header.</summary>
    private static bool IsCore(DiskFile file)
    {
        Span<byte> head = stackalloc byte[18];
        if (file.Length < head.Length)
            return false;
        using var stream = file.Open();
        return stream.ReadAtLeast(head, head.Length, throwOnEndOfStream: false) == head.Length && head.StartsWith(ElfMagic) && (head[16] | head[17]) == 4;
    }

    /// <summary>Returns a phrase for messages, such as "the Raft log".</summary>
    public static string Describe(Place place) => place switch
    {
        Place.RaftLog => "the Raft log",
        Place.Store => "the store",
        Place.Snapshots => "the snapshots",
        Place.Sidecar => "the sidecar's directory",
        Place.NodeLog => "the node's log",
        Place.Dump => "a dump of the node's memory",
        Place.FileName => "a file name",
        _ => "another file",
    };

    /// <summary>Whether a file is in a folder in which a node builds a store, such as <c>fsm.db-sst-ingest-N</c>.</summary>
    internal static bool IsInScratchStore(string path) =>
        path.Split('/').SkipLast(1).Any(folder => folder.StartsWith(DataPaths.ScratchStore, StringComparison.Ordinal));

    /// <summary>The id of the Raft group in whose folder a file lies; null outside such a folder.</summary>
    internal static ulong? GroupOf(string path)
    {
        var parts = path.Split('/');
        for (var i = parts.Length - 2; i >= 0; i--)
        {
            if (parts[i].StartsWith(DataPaths.GroupPrefix, StringComparison.Ordinal)
                && ulong.TryParse(
                    parts[i][DataPaths.GroupPrefix.Length..], NumberStyles.None, CultureInfo.InvariantCulture,
                    out var id))
                return id;
        }

        return null;
    }
}
