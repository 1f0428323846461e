using Elastickv.Jepsen.Checker.Disks.Lives;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>A parallel worker that runs lifecycle tests on the baseline and candidate builds.</summary>
/// <param name="baseline">Null if there is no base.</param>
/// <param name="stored">Digests of the base's earlier outcomes, which spare it the lives that match.</param>
internal sealed class LifeLane(ILifeRunner? baseline, ILifeRunner candidate, IStoredOutcomes? stored = null)
    : IAsyncDisposable
{
    public async Task<LifeTrial> RunAsync(Life life, bool isReplay, CancellationToken stop)
    {
        var running = candidate.RunAsync(life, isReplay, stop);
        if (baseline is null)
            return new(life, null, await running);
        if (!isReplay
            && stored?.Has($"{life}") == true && await running is var same && stored.Matches($"{life}", $"{same}"))
            return new(life, same, same);
        var both = await Task.WhenAll(baseline.RunAsync(life, isReplay, stop), running);

        // A time-out on a busy machine must not excuse a later candidate that always hangs.
        if (!both[0][LifeOutcome.Violations].Contains(LifeViolations.NotServing))
            stored?.Add($"{life}", $"{both[0]}");
        return new(life, both[0], both[1]);
    }

    public Task StopAsync(CancellationToken stop) =>
        Task.WhenAll(baseline?.StopAsync(stop) ?? Task.CompletedTask, candidate.StopAsync(stop));

    public async ValueTask DisposeAsync()
    {
        await using (candidate)
            await (baseline?.DisposeAsync() ?? ValueTask.CompletedTask);
    }
}
