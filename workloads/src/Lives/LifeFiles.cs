using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Formats.Snapshots;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Keys;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>Copies a node's files into memory, and applies the damage of a step to such a copy.</summary>
internal static class LifeFiles
{
    private const int MaxBytes = 16 << 20, Page = 4096;

    /// <summary>Copies the data and the sidecar as a kill would leave them. A running node is paused for it.</summary>
    /// <param name="earlier">An earlier copy, whose unchanged files are shared.</param>
    /// <exception cref="ClusterException">A file is too large to be kept in memory.</exception>
    public static Task<DiskImage> CopyAsync(INode node, DiskImage earlier, TimeProvider time, CancellationToken stop) =>
        Repeat.TryAsync(
            _ => CopyOnceAsync(node, earlier, stop), error => error is IOException, 3, TimeSpan.Zero, time, stop);

    /// <exception cref="IOException">A file vanished: pausing a wrapper script does not pause its child.</exception>
    private static async Task<DiskImage> CopyOnceAsync(INode node, DiskImage earlier, CancellationToken stop)
    {
        await node.PauseAsync(stop);
        try
        {
            return await ((IReadableDisk)node).ReadDiskAsync(
                image => earlier with { Files = [.. image.Files.Where(IsKept).Select(file => Load(file, earlier))] },
                stop);
        }
        finally
        {
            await node.ResumeAsync(CancellationToken.None);
        }
    }

    /// <summary>
    /// Replaces the sidecar, store or log files that <c>step</c> names with those from <c>source</c>, or deletes them
    /// if <c>source</c> is null.
    /// </summary>
    public static DiskImage Replace(DiskImage image, LifeStep step, DiskImage? source)
    {
        return image with { Files = image.Files.RemoveAll(IsNamed).AddRange(source?.Files.Where(IsNamed) ?? []) };

        bool IsNamed(DiskFile file) => file.Name != "raft-engine" && step.Has(Places.Of(file.Path) switch
        {
            Place.Sidecar => "sidecar",
            Place.Store => "store",
            _ => "log",
        });
    }

    public static DiskImage Edit(DiskImage image, LifeStep step) => RewriteSidecar(image, step.Has("torn-tmp"), bytes =>
    {
        if (step.Edit is null)
            return bytes[..(bytes.Length / 2)];
        var json = JsonNode.Parse(bytes)!;
        step.Edit(json);
        return Encoding.UTF8.GetBytes(json.ToJsonString());
    });

    /// <summary>
    /// Raises the sidecar's applied index to the newest snapshot's, since elastickv cannot start once its log is
    /// compacted past that index (U-04).
    /// </summary>
    public static DiskImage RaiseIndex(DiskImage image) =>
        DecodedDisk.FindSnapshot(image) is { } snapshot && SnapshotFile.IndexOf(snapshot) is { } index
            && index > DecodedDisk.ReadSidecar(image)?.RaftAppliedIndex
            ? RewriteSidecar(image, isCopy: false, bytes => SidecarRebuild.WithIndex(bytes, index))
            : image;

    private static DiskImage RewriteSidecar(DiskImage image, bool isCopy, Func<byte[], byte[]> change)
    {
        if (SidecarFile.Of(image) is not { } file || DecodedDisk.ReadSidecar(image) is null)
            return image;
        var changed = DiskFile.Of(isCopy ? $"{file.Path}.tmp" : file.Path, change(file.ReadContent().ToArray()));
        var mode = isCopy ? file.Mode | UnixFileMode.GroupRead | UnixFileMode.OtherRead : file.Mode;
        var others = image.Files.RemoveAll(one => one.Path == changed.Path);
        return image with { Files = others.Add(changed with { Mode = mode }) };
    }

    /// <summary>
    /// Checks whether to copy a file. Node output, deleted files and the spare WAL segment are skipped.
    /// </summary>
    private static bool IsKept(DiskFile file) => file.Path.Split('/')[0] is "data" or "encryption"
        && file.Path.EndsWith(file.Name, StringComparison.Ordinal)
        && !(Places.Of(file.Path) == Place.RaftLog && file.Name.EndsWith(".tmp", StringComparison.Ordinal));

    /// <summary>Reads a file. A preallocated log segment is cut after its first page of zeros.</summary>
    private static DiskFile Load(DiskFile file, DiskImage earlier)
    {
        using var stream = file.Open();
        var length = Places.Of(file.Path) == Place.RaftLog ? MeasureSegment(stream) : file.Length;
        if (length > MaxBytes)
            throw new ClusterException($"{file.Path} has {length >> 20} MB after a few writes: lives cannot copy it.");
        var bytes = new byte[length];
        stream.Position = 0;
        stream.ReadExactly(bytes);
        return earlier.Files.FirstOrDefault(one => (one.Path, one.Length, one.Mode) == (file.Path, length, file.Mode)
                && one.ReadContent().Span.SequenceEqual(bytes))
            ?? DiskFile.Of(file.Path, bytes) with { Mode = file.Mode };
    }

    private static long MeasureSegment(Stream stream)
    {
        Span<byte> page = stackalloc byte[Page];
        var hasData = true;
        while (hasData)
            hasData = page[..stream.ReadAtLeast(page, Page, throwOnEndOfStream: false)].ContainsAnyExcept((byte)0);
        return stream.Position;
    }
}
