using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Harness.Runs.Workers;

/// <summary>
/// Performs operations at a set pace until stopped, then finishes the current one. Skips a turn if
/// <paramref name="choose"/> supplies no operation.
/// </summary>
internal sealed class Worker(ClientSession session, Func<OperationSlot, Invocation?> choose, Pace pace, ClientGate gate, TimeProvider time)
{
    /// <summary>The delay after a failed operation, which avoids flooding a node that fails fast.</summary>
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromMilliseconds(100);

    /// <summary>How long the last operation may go on after the stop.</summary>
    private static readonly TimeSpan StopGrace = TimeSpan.FromSeconds(4);

    /// <summary>
    /// Sends an operation's competing request (<see cref="Invocation.Rival"/>) while the operation is in flight.
    /// </summary>
    internal Func<Invocation, CancellationToken, Task>? Race { get; init; }

    /// <summary>
    /// The delay after a turn in which no request was allowed, which keeps a fast worker from spinning.
    /// </summary>
    internal TimeSpan PauseAfterSkip { get; init; }

    public async Task RunAsync(CancellationToken stop)
    {
        using var abort = new CancellationTokenSource(Timeout.InfiniteTimeSpan, time);
        await using var stopping = stop.Register(() => abort.CancelAfter(StopGrace));
        try
        {
            while (true)
            {
                await pace.WaitAsync(stop);
                if (await gate.SendAsync(session.Node.Id, () => InvokeAsync(abort.Token), stop) is not { } completion)
                {
                    await Task.Delay(PauseAfterSkip, time, stop);
                    continue;
                }

                var pause = session.Backoff + (completion.Type == OperationType.Ok ? TimeSpan.Zero : PauseAfterFailure);
                if (pause > TimeSpan.Zero)
                    await Task.Delay(pause, time, stop);
            }
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // Told to stop between two operations.
        }
    }

    private async Task<Completion?> InvokeAsync(CancellationToken abort)
    {
        // A session chooses its operation before it first waits.
        Invocation? chosen = null;
        var sending = session.TryInvokeAsync(slot => chosen = choose(slot), abort);
        if (chosen?.Rival is not null && Race is not null)
            await Task.WhenAll(sending, Race(chosen, abort));
        return await sending;
    }
}
