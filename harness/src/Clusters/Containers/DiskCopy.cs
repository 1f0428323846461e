using System.IO.Compression;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>
/// Copies a running or stopped node's volumes as a sparse, compressed tar through its toolbox container. Docker's
/// archive API would transfer every preallocated 64 MB log segment in full.
/// </summary>
internal static class DiskCopy
{
    private const string Segments = $"*/{DataPaths.Wal}/*{DataPaths.SegmentExtension}";

    /// <summary>
    /// GNU tar's exit code when a file changed or vanished while being read, which is normal for a running node.
    /// </summary>
    private const int Changed = 1;

    /// <summary>
    /// Archives a shortened copy in place of each segment, and no spare one. tar would read all their zeros, since
    /// allocated blocks are no holes. A copy ends with a block of zeros, so <see cref="UsedLogs"/> can trim it further.
    /// </summary>
    private const string UsedPartsScript = $"""
        block=$1 data=$2 && shift 2 && cd / && work=$(mktemp -d) && mkdir "$work/used" || exit 2
        trap 'rm -rf "$work"' EXIT
        find "$data" -type f -path '{Segments}' -printf '%s %p\n' | while read -r size file; do
            end=$block
            while [ $end -lt "$size" ] && ! cmp -s -i $end:0 -n "$block" "$file" /dev/zero; do end=$((2 * end)); done
            cp --parents --attributes-only --preserve=mode "$file" "$work/used" || exit 2
            head -c $((end + block)) "$file" >"$work/used/$file" || exit 2
        done || exit 2
        tar --anchored --exclude="$data{Segments}" --exclude="$data*/{DataPaths.Wal}/[0-9]*.tmp" \
            --transform='s,^used/,,' "$@" --directory="$work" used
        """;

    private static readonly string[] TarArguments =
    [
        "--create", "--sparse", "--use-compress-program=gzip -1", "--directory=/", NodePaths.Data.TrimStart('/'),
        NodePaths.SidecarFolder.TrimStart('/'),
    ];

    /// <param name="toolbox">The id of the node's running toolbox container.</param>
    /// <param name="target">Where <c>data</c> and <c>encryption</c> are made.</param>
    /// <param name="cancellationToken">Cancellation leaves a partial copy.</param>
    /// <exception cref="IOException">Something could not be read, or did not arrive whole.</exception>
    public static Task TakeAsync(
        EngineClient engine, string toolbox, string node, string target, CancellationToken cancellationToken) =>
        RunAsync(engine, toolbox, ["tar", .. TarArguments], node, target, cancellationToken);

    /// <summary>Like <see cref="TakeAsync"/>, but without most of the unused space of the Raft logs.</summary>
    public static Task TakeUsedPartsAsync(
        EngineClient engine, string toolbox, string node, string target, CancellationToken cancellationToken)
    {
        string[] command =
            ["sh", "-c", UsedPartsScript, "copy", $"{UsedLogs.BlockSize}", NodePaths.Data[1..], .. TarArguments];
        return RunAsync(engine, toolbox, command, node, target, cancellationToken);
    }

    private static async Task RunAsync(
        EngineClient engine, string toolbox, string[] command, string node, string target,
        CancellationToken cancellationToken)
    {
        var result = await engine.Containers.ExecAsync(toolbox, command, user: null, UnpackAsync, cancellationToken);
        if (result.ExitCode > Changed)
            throw new IOException($"the disk of {node} cannot be read: {result.Output.Trim().ReplaceLineEndings("; ")}");

        async Task UnpackAsync(Stream archive)
        {
            await using var plain = new GZipStream(archive, CompressionMode.Decompress);
            await DiskExport.UnpackAsync(plain, parts => NodePaths.BelowCopy(target, "/" + string.Join('/', parts)), cancellationToken);
        }
    }
}
