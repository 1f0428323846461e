using System.Globalization;
using System.IO.Compression;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Clusters.Points;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>
/// A node's instrumentation point file in a <see cref="PointVolume"/>. One command reads and updates it, even on a
/// remote Engine.
/// </summary>
/// <param name="holder">A container of the toolbox that mounts the volume.</param>
internal sealed class ContainerPointFile(EngineClient engine, string holder, string path) : IPointFile
{
    private const string Script = """
        file=$1 && shift && gzip -1 <"$file" || exit 1
        for change; do
            printf "\\${change#*=}\\0\\0\\0" | dd of="$file" bs=4 seek="${change%=*}" conv=notrunc status=none || exit 1
        done
        """;

    /// <summary>
    /// Builds a shell command that prints the instrumentation point file, compressed, and then applies <c>changes</c>
    /// to the file.
    /// </summary>
    public static List<string> CreateCommand(string path, IEnumerable<(int Word, byte Value)> changes) =>
    [
        "sh", "-c", Script, "exchange", path,
        .. changes.Select(change =>
            string.Create(CultureInfo.InvariantCulture, $"{change.Word}={Convert.ToString(change.Value, 8)}")),
    ];

    public async Task<byte[]> ExchangeAsync(
        IReadOnlyList<(int Word, byte Value)> changes, CancellationToken cancellationToken)
    {
        try
        {
            return await RunAsync(changes, cancellationToken);
        }
        catch (EngineException stopped) when (stopped.IsConflict)
        {
            // It has not run yet, or went down with its host.
            await engine.Containers.StartAsync(holder, cancellationToken);
            return await RunAsync(changes, cancellationToken);
        }
    }

    private async Task<byte[]> RunAsync(IReadOnlyList<(int, byte)> changes, CancellationToken cancellationToken)
    {
        using var packed = new MemoryStream();
        var result = await engine.Containers.ExecAsync(
            holder,
            CreateCommand(path, changes),
            user: null,
            output => output.CopyToAsync(packed, cancellationToken),
            cancellationToken);
        if (result.ExitCode != 0)
            throw new EngineException($"cannot access the points in {path}: exit {result.ExitCode}: {result.Output}");
        packed.Position = 0;
        using var content = new MemoryStream();
        await using (var gzip = new GZipStream(packed, CompressionMode.Decompress))
            await gzip.CopyToAsync(content, cancellationToken);
        return content.ToArray();
    }
}
