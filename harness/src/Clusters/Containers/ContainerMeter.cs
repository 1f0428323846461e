using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>
/// Measures a container's resource usage: through <c>/proc</c> and pprof if it is local, and otherwise through Docker,
/// so no published port is needed.
/// </summary>
/// <param name="living">Returns the node's current execution; null while it is stopped.</param>
/// <param name="changes">Held while the disk is read, so that no fault unmounts it meanwhile.</param>
internal sealed class ContainerMeter(
    EngineClient engine, NodeParts parts, string runDirectory, Func<ContainerExecution?> living, AsyncLock changes)
    : NodeMeter(parts.Settings.Id, runDirectory)
{
    /// <summary>An HTTP GET in plain bash, because the toolbox image has no HTTP client.</summary>
    private const string FetchScript = """
        exec 3<>"/dev/tcp/${1/://}" || exit
        printf 'GET %s HTTP/1.0\r\nAuthorization: Bearer %s\r\n\r\n' "$2" "$3" >&3
        exec timeout 15 cat <&3
        """;

    private volatile Tuple<ContainerExecution, int?>? _process;

    /// <summary>Whether all measurements go through the Docker Engine instead of local access.</summary>
    internal bool IsRemote { get; set; } = parts.Node.ThisMachine is null || parts.Node.HostScript is not null;

    private protected override async Task<ResourceUse?> QueryProcessAsync(CancellationToken cancellationToken)
    {
        if (living() is not { } life)
            return null;
        if (await FindLocalPidAsync(life, cancellationToken) is { } pid)
            return ProcessUse.Read(pid);
        var stats = await engine.Containers.ReadStatsAsync(life.Container, cancellationToken);
        if (stats is not { PidsStats.Current: > 0 })
            return null;
        var resident = stats.MemoryStats?.Stats
            ?.Where(one => one.Key is "anon" or "file_mapped" or "rss" or "mapped_file");
        return new ResourceUse
        {
            CpuSeconds = stats.CPUStats?.CPUUsage?.TotalUsage / 1e9,
            ResidentBytes = resident?.Sum(one => (long)one.Value),
            Threads = (long?)stats.PidsStats.Current,
        };
    }

    private protected override async Task<long?> QueryDiskAsync(CancellationToken cancellationToken)
    {
        if (parts.Disk is null)
            return await SumFilesAsync(cancellationToken);
        using var turn = await changes.TakeAsync(cancellationToken);
        return await SumFilesAsync(cancellationToken);
    }

    private protected override async Task<long?> CountDescriptorsAsync(CancellationToken cancellationToken) =>
        living() is { } life
            ? await parts.Deleted.CountOpenAsync(parts.Settings.Id, life.Container, parts.Owner, cancellationToken)
            : null;

    private protected override Task<byte[]?> FetchAsync(string path, CancellationToken cancellationToken) => IsRemote
        ? FetchInsideAsync(parts.Settings.PprofAddress!, path, cancellationToken)
        : GetAsync(parts.Settings.PprofAddress, parts.Settings.PprofToken, path, cancellationToken);

    /// <summary>
    /// Fetches the metrics from inside the container's network, since they are served only on loopback.
    /// </summary>
    private protected override Task<byte[]?> FetchMetricsAsync(CancellationToken cancellationToken) =>
        FetchInsideAsync(parts.Settings.MetricsAddress, "/metrics", cancellationToken);

    private async Task<byte[]?> FetchInsideAsync(string address, string path, CancellationToken cancellationToken)
    {
        using var received = new MemoryStream();
        var result = await engine.Containers.ExecAsync(
            parts.Toolbox.Id,
            ["bash", "-c", FetchScript, "fetch", address, path, parts.Settings.PprofToken!],
            user: null,
            stream => stream.CopyToAsync(received, cancellationToken),
            cancellationToken);
        var response = received.ToArray();
        var isOk = result.ExitCode == 0 && response.AsSpan().IndexOf(" 200 "u8) == "HTTP/1.0".Length;
        return isOk ? response[(response.AsSpan().IndexOf("\r\n\r\n"u8) + 4)..] : null;
    }

    private async Task<long?> SumFilesAsync(CancellationToken cancellationToken)
    {
        if (living() is not { } life)
            return null;
        if (await FindLocalPidAsync(life, cancellationToken) is { } pid && Directory.Exists($"/proc/{pid}/root/"))
            return DataFile.List($"/proc/{pid}/root{NodePaths.Data}").Sum(file => file.Length);
        string[] find = ["find", NodePaths.Data, "-type", "f", "-printf", DataFile.FindFormat];
        var listing = await engine.Containers.ExecAsync(parts.Toolbox.Id, find, $"{parts.Owner}", cancellationToken);
        return DataFile.Parse(listing.Output).Sum(file => file.Length);
    }

    /// <summary>
    /// Returns the container's PID if it is a local process, as confirmed by its cgroup; otherwise null.
    /// </summary>
    private async Task<int?> FindLocalPidAsync(ContainerExecution life, CancellationToken cancellationToken)
    {
        if (IsRemote)
            return null;
        if (_process is { } known && known.Item1 == life)
            return known.Item2;
        var pid = await SameMachine.PidAsync(engine, life.Container, cancellationToken);
        var path = $"/proc/{pid}/cgroup";
        var groups = File.Exists(path) ? await File.ReadAllTextAsync(path, cancellationToken) : "";
        int? local = groups.Contains(life.Container, StringComparison.Ordinal) ? pid : null;
        _process = Tuple.Create(life, local);
        return local;
    }
}
