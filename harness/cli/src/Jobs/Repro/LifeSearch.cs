using System.Collections.Concurrent;
using Elastickv.Jepsen.Harness.Scheduling;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>Tries lives on one build, as many at a time as the queue admits, until one fails.</summary>
internal static class LifeSearch
{
    /// <summary>Returns the shortest of the lives that have failed by then; null if all pass.</summary>
    public static async Task<FailedLife?> RunAsync<T>(
        LifeLanes lanes,
        IEnumerable<T> items,
        Func<T, Life> findLife,
        Func<T, ILifeRunner, CancellationToken, Task<FailedLife?>> tryAsync,
        CancellationToken stop)
    {
        using var work = new WorkGroup(stop);
        var found = new ConcurrentBag<FailedLife>();
        _ = work.Start(StartAllAsync);
        await work.TryWaitAsync();
        if (found.IsEmpty)
            stop.ThrowIfCancellationRequested();
        return found.MinBy(one => one.Life.Depth);

        async Task StartAllAsync()
        {
            foreach (var item in items.TakeWhile(_ => found.IsEmpty))
            {
                var loan = await lanes.BorrowAsync(findLife(item), rank: 0, work.End);
                _ = work.Start(async () =>
                {
                    await using (loan)
                    {
                        if (await tryAsync(item, loan.Lane.Candidate, work.End) is { } failed)
                            found.Add(failed);
                    }
                });
            }
        }
    }
}
