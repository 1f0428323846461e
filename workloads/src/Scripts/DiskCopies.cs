using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>Copies a node's files into memory.</summary>
internal static class DiskCopies
{
    private const int MaxBytes = 16 << 20;

    /// <summary>Copies a cluster's files as a kill of all its nodes would leave them.</summary>
    /// <param name="nodes">Null for a node whose earlier copy stays.</param>
    public static async Task<DiskImage[]> CopyAllAsync(
        IReadOnlyList<INode?> nodes, INode leader, IEnumerable<DiskImage> earlier, CancellationToken stop)
    {
        // Timers add log entries. Two followers can elect a leader, so they must not commit one that their copies lack.
        foreach (var node in nodes.Count > 2 ? nodes.OfType<INode>() : [])
            await node.PauseAsync(stop);

        // The leader comes last, so that no follower's copy is ahead of it.
        var images = earlier.ToArray();
        foreach (var (at, node) in nodes.Index().OrderBy(one => one.Item == leader))
            images[at] = node is null ? images[at] : await CopyAsync(node, images[at], stop);
        return images;
    }

    /// <summary>Copies the data and the sidecar as a kill would leave them. A running node is paused for it.</summary>
    /// <param name="earlier">An earlier copy, whose unchanged files are shared.</param>
    /// <exception cref="ClusterException">A file is too large to be kept in memory.</exception>
    public static Task<DiskImage> CopyAsync(INode node, DiskImage earlier, CancellationToken stop) => Repeat.TryAsync(
        _ => CopyOnceAsync(node, earlier, stop),
        error => error is IOException, 3, TimeSpan.Zero, TimeProvider.System, stop);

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

    /// <summary>Checks whether to copy a file. Node output, deleted files and a KEK are skipped.</summary>
    private static bool IsKept(DiskFile file) => file.Path.Split('/')[0] is "data" or "encryption"
        && !file.Path.StartsWith(FileEdits.KekPath, StringComparison.Ordinal)
        && file.Path.EndsWith(file.Name, StringComparison.Ordinal);

    private static DiskFile Load(DiskFile file, DiskImage earlier)
    {
        using var stream = file.Open();
        var length = file.Length;
        if (length > MaxBytes)
            throw new ClusterException($"{file.Path} has {length >> 20} MB after a few writes: lives cannot copy it.");
        var bytes = new byte[length];
        stream.ReadExactly(bytes);
        return earlier.Files.FirstOrDefault(one => (one.Path, one.Length, one.Mode) == (file.Path, length, file.Mode)
                && one.ReadContent().Span.SequenceEqual(bytes))
            ?? DiskFile.Of(file.Path, bytes) with { Mode = file.Mode };
    }
}
