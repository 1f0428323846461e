namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>Runs a node start that is expected to be refused, and kills the node if its ports respond.</summary>
internal static class TrialStart
{
    private const int KilledBySignal = 128;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    /// <param name="run">Runs the node to its end, or until cancelled.</param>
    /// <param name="answers">Whether its ports answer.</param>
    public static async Task<NodeStart> WatchAsync(
        Func<CancellationToken, Task<CommandResult>> run, Func<CancellationToken, Task<bool>> answers, TimeProvider time, CancellationToken cancellationToken)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var running = run(end.Token);
        var served = false;
        await Repeat.UntilAsync(async token => running.IsCompleted || (served = await answers(token)), Pause, Timeout.InfiniteTimeSpan, time, cancellationToken);
        if (served)
        {
            await end.CancelAsync();
            await running.ContinueWith(_ => { }, CancellationToken.None, TaskContinuationOptions.None, TaskScheduler.Default);
            return new NodeStart(Ready: true, Exit: null);
        }

        var result = await running;
        // Killed on timeout: the node neither refused to start nor served.
        if (result.ExitCode > KilledBySignal)
            return new NodeStart(Ready: false, Exit: null);
        var lines = result.Output.TrimEnd().Split('\n');
        var exit = new NodeExit(result.ExitCode, Requested: false, lines[^1]) { Output = ExitOutput.Of(lines) };
        return new NodeStart(Ready: false, exit);
    }
}
