using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Twins;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Workloads.Reproductions;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Cli.Repro;

/// <summary>A temporary cluster for request files with the same setup, one after the other.</summary>
internal sealed class RequestCluster(RunSubject build, PlanSettings settings) : IAsyncDisposable
{
    private readonly TemporaryFolder _disk = TemporaryFolder.Create("repro");
    private RequestHost? _host;
    private int _rounds;

    /// <summary>The same text for files that can share a cluster.</summary>
    public static string DescribeSetup(RequestFile file) => file.IsAdmin || file.SharesNames
        ? file.Source
        : string.Join(
            '\n', [$"{file.Route} {file.Groups} {file.IsEncrypted}", .. file.NodeArguments, .. file.Settings]);

    public string NextNamespace() => Placeholders.FormatNamespace(++_rounds);

    public RequestHost Open(RequestFile file) => _host ??= new RequestHost(file, build, settings, _disk.Path);

    /// <summary>Ends a file. Unless its cluster is reusable, the next file gets a new one.</summary>
    public async Task ReleaseAsync(bool isReusable)
    {
        if (_host is null)
            return;
        await _host.DisconnectAsync();
        if (isReusable)
            return;
        await _host.DisposeAsync();
        _host = null;
    }

    public async ValueTask DisposeAsync()
    {
        if (_host is not null)
            await _host.DisposeAsync();
        _disk.Dispose();
    }
}
