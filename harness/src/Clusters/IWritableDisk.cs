using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>A node whose sidecar folder can be changed while it runs.</summary>
internal interface IWritableDisk
{
    /// <summary>
    /// The sidecar's path on this machine; null in a container. Only such a node can lose the sidecar's folder, have
    /// its reads held, or run under <see cref="StartChange.MaxFileSize"/>.
    /// </summary>
    string? LocalSidecar { get; }

    /// <summary>Removes a file or folder, and writes these files. All paths are those of a disk image.</summary>
    Task ReplaceAsync(string path, IEnumerable<DiskFile> files, CancellationToken stop);
}
