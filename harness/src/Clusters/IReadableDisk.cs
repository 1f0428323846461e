using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>A node whose files can be read more cheaply than by a capture, which also recovers deleted files.</summary>
internal interface IReadableDisk
{
    /// <summary>Reads the files of the paused or stopped node, with only the <see cref="UsedLogs"/>.</summary>
    /// <param name="read">Takes what it needs: the files cannot be opened after it returns.</param>
    Task<T> ReadDiskAsync<T>(Func<DiskImage, T> read, CancellationToken stop);
}
