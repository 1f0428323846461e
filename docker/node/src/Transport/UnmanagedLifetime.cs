using Microsoft.Extensions.Hosting;

namespace Elastickv.Node.Transport;

/// <summary>
/// A host lifetime that installs no signal handlers, so SIGTERM and SIGINT end the process at once (spec §10.3).
/// NodeProgram handles the PID 1 case.
/// </summary>
internal sealed class UnmanagedLifetime : IHostLifetime
{
    public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
