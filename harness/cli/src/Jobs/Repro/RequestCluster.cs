using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Workloads.Reproductions;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>The temporary cluster of one request file.</summary>
internal sealed class RequestCluster(RunSubject build, PlanSettings settings) : IAsyncDisposable
{
    private readonly TemporaryFolder _disk = TemporaryFolder.Create("repro");
    private RequestHost? _host;
    private int _rounds;

    public string NextNamespace() => Placeholders.FormatNamespace(++_rounds);

    public RequestHost Open(RequestFile file) => _host ??= new RequestHost(file, build, settings, _disk.Path);

    public async ValueTask DisposeAsync()
    {
        if (_host is not null)
            await _host.DisposeAsync();
        _disk.Dispose();
    }
}
