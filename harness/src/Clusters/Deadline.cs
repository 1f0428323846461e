namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>
/// Ends a step, the set-up of a cluster, a run or a stage that takes too long, and says what it was waiting for.
/// </summary>
/// <remarks>
/// Single waits have their own timeouts, but those add up without bound if a node is half alive. A deadline is far
/// beyond what a busy machine needs.
/// </remarks>
/// <param name="Subject">The work, such as "the run".</param>
internal sealed record Deadline(string Subject, TimeSpan Limit)
{
    /// <summary>The limit of a scripted step, and of the set-up of its cluster.</summary>
    public static readonly TimeSpan StepLimit = TimeSpan.FromMinutes(5);

    /// <summary>How long cancelled work may take to remove its nodes.</summary>
    public static readonly TimeSpan CleanupLimit = TimeSpan.FromMinutes(1);

    /// <summary>The longest time that a timer can count. A longer limit is none.</summary>
    private static readonly TimeSpan MaxLimit = TimeSpan.FromDays(49);

    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>Returns what the work is waiting for, or null if that is not known.</summary>
    public Func<string?> FindAwaited { get; init; } = () => null;

    /// <summary>Runs the work, and cancels it at the deadline.</summary>
    /// <exception cref="DeadlineException">The deadline passed, whatever the cancelled work then returned.</exception>
    public async Task RunAsync(Func<CancellationToken, Task> work, CancellationToken stop)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(stop);
        var running = work(end.Token);
        await WaitAsync(Limit > MaxLimit ? Timeout.InfiniteTimeSpan : Limit);
        if (running.IsCompleted)
        {
            await running;
            return;
        }

        var awaited = FindAwaited() is { } what ? $", while waiting for {what}" : "";
        await end.CancelAsync();
        await WaitAsync(CleanupLimit);
        throw new DeadlineException($"{Subject} was given up after {(long)Limit.TotalSeconds} s{awaited}");

        async Task WaitAsync(TimeSpan limit) => await running.WaitAsync(limit, Time, CancellationToken.None)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <inheritdoc cref="RunAsync"/>
    public async Task<T> RunAsync<T>(Func<CancellationToken, Task<T>> work, CancellationToken stop)
    {
        Task<T> running = null!;
        await RunAsync(Task (end) => running = work(end), stop);
        return await running;
    }
}
