using System.IO.Compression;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>
/// Copies a running or stopped node's volumes as a sparse, compressed tar through its toolbox container. Docker's
/// archive API would transfer every preallocated 64 MB log segment in full.
/// </summary>
internal static class DiskCopy
{
    /// <summary>
    /// GNU tar's exit code when a file changed or vanished while being read, which is normal for a running node.
    /// </summary>
    private const int Changed = 1;

    private static readonly string[] Command =
        ["tar", "--create", "--sparse", "--use-compress-program=gzip -1", "--directory=/", NodePaths.Data.TrimStart('/'), NodePaths.SidecarFolder.TrimStart('/')];

    /// <param name="toolbox">The id of the node's running toolbox container.</param>
    /// <param name="target">Where <c>data</c> and <c>encryption</c> are made.</param>
    /// <param name="cancellationToken">Cancellation leaves a partial copy.</param>
    /// <exception cref="IOException">Something could not be read, or did not arrive whole.</exception>
    public static async Task TakeAsync(EngineClient engine, string toolbox, string node, string target, CancellationToken cancellationToken)
    {
        var result = await engine.Containers.ExecAsync(toolbox, Command, user: null, UnpackAsync, cancellationToken);
        if (result.ExitCode > Changed)
            throw new IOException($"the disk of {node} cannot be read: {result.Output.Trim().ReplaceLineEndings("; ")}");

        async Task UnpackAsync(Stream archive)
        {
            await using var plain = new GZipStream(archive, CompressionMode.Decompress);
            await DiskExport.UnpackAsync(plain, parts => NodePaths.BelowCopy(target, "/" + string.Join('/', parts)), cancellationToken);
        }
    }
}
