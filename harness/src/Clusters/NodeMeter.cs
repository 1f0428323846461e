using System.Globalization;
using System.Text;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Resources;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>Measures a node's resource usage. A failed measurement returns null instead of throwing.</summary>
internal abstract class NodeMeter
{
    private const string GoroutineText = "goroutine?debug=1";
    private const string HeapText = "heap?gc=1&debug=1";
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(15);

    private static readonly HttpClient Http = new(
        new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false })
    {
        MaxResponseContentBufferSize = 64 << 20,
    };

    private readonly string _node;
    private readonly string _runDirectory;
    private int _checkpoints;

    private protected NodeMeter(string node, string runDirectory) => (_node, _runDirectory) = (node, runDirectory);

    /// <inheritdoc cref="ResourcesMeasured.PprofEnabled"/>
    internal bool PprofEnabled { get; init; }

    /// <summary>Reads CPU time, resident memory, thread count and, if cheap, the file descriptor count.</summary>
    public Task<ResourceUse?> ReadProcessAsync(CancellationToken cancellationToken) =>
        TryAsync(QueryProcessAsync, cancellationToken);

    /// <summary>Measures all resources that may leak, and saves the pprof profiles in the run folder.</summary>
    public async Task<ResourcesMeasured?> TakeCheckpointAsync(CancellationToken cancellationToken)
    {
        if (await ReadProcessAsync(cancellationToken) is not { } use)
            return null;
        use = use with { Descriptors = use.Descriptors ?? await TryAsync(CountDescriptorsAsync, cancellationToken) };
        var goroutines = await ReadTextAsync(GoroutineText, cancellationToken);

        // This collects once. Go frees what a sync.Pool holds only in the second collection, below.
        var folder = await TryAsync(KeepProfilesAsync, cancellationToken);
        var heap = await ReadTextAsync(HeapText, cancellationToken);
        var (allocations, cache) = heap.ReadStacks();
        return new ResourcesMeasured(use with { Goroutines = goroutines.Total, HeapBytes = heap.Total })
        {
            PprofEnabled = PprofEnabled,
            CacheBytes = cache,
            GoroutineStacks = goroutines.ReadStacks().Stacks,
            HeapStacks = allocations,
            Profiles = folder,
        };
    }

    /// <summary>Reads the more expensive measurements: disk usage, goroutines and live heap.</summary>
    internal async Task<ResourceUse?> ReadDetailsAsync(CancellationToken cancellationToken) => new()
    {
        DiskBytes = await TryAsync(QueryDiskAsync, cancellationToken),
        Goroutines = (await ReadTextAsync(GoroutineText, cancellationToken)).Total,
        HeapBytes = (await ReadTextAsync(HeapText, cancellationToken)).Total,
    };

    /// <summary>The text of the node's <c>/metrics</c>; null if it does not answer.</summary>
    public async Task<string?> ReadMetricsAsync(CancellationToken cancellationToken) =>
        await TryAsync(FetchMetricsAsync, cancellationToken) is { } page ? Encoding.UTF8.GetString(page) : null;

    private protected virtual Task<byte[]?> FetchMetricsAsync(CancellationToken cancellationToken) =>
        Task.FromResult<byte[]?>(null);

    private protected abstract Task<ResourceUse?> QueryProcessAsync(CancellationToken cancellationToken);

    private protected abstract Task<long?> QueryDiskAsync(CancellationToken cancellationToken);

    /// <summary>Fetches a path of the node's pprof server.</summary>
    private protected abstract Task<byte[]?> FetchAsync(string path, CancellationToken cancellationToken);

    private protected virtual Task<long?> CountDescriptorsAsync(CancellationToken cancellationToken) =>
        Task.FromResult<long?>(null);

    /// <summary>
    /// Sends an HTTP GET and closes the connection, so that it holds no resources on the node. Returns null for an
    /// error status.
    /// </summary>
    private protected static async Task<byte[]?> GetAsync(
        string? address, string? token, string path, CancellationToken cancellationToken)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, $"http://{address}{path}");
        request.Headers.ConnectionClose = true;
        request.Headers.Authorization = token is null ? null : new("Bearer", token);
        using var response = await Http.SendAsync(request, cancellationToken);
        return response.IsSuccessStatusCode ? await response.Content.ReadAsByteArrayAsync(cancellationToken) : null;
    }

    private async Task<GoProfile> ReadTextAsync(string query, CancellationToken cancellationToken) => new(
        Encoding.UTF8.GetString(
            await TryAsync(stop => FetchAsync($"/debug/pprof/{query}", stop), cancellationToken) ?? []));

    private async Task<string?> KeepProfilesAsync(CancellationToken cancellationToken)
    {
        var folder = string.Create(CultureInfo.InvariantCulture, $"profiles/{_node}/{++_checkpoints}");
        foreach (var name in (string[])["goroutine", "heap"])
        {
            if (await FetchAsync($"/debug/pprof/{name}?gc=1", cancellationToken) is not { } profile)
                return null;
            var target = Directory.CreateDirectory(Path.Combine(_runDirectory, folder));
            await File.WriteAllBytesAsync(Path.Combine(target.FullName, $"{name}.pb.gz"), profile, cancellationToken);
        }

        return folder;
    }

    /// <summary>
    /// Runs a measurement with a timeout and returns null on failure, since faults can make the node unavailable at any
    /// time.
    /// </summary>
    private static async Task<T?> TryAsync<T>(
        Func<CancellationToken, Task<T>> read, CancellationToken cancellationToken)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(ReadTimeout);
        try
        {
            return await read(timeout.Token);
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            return default;
        }
    }
}
