using System.Collections.Concurrent;
using System.Diagnostics;

namespace Elastickv.Jepsen.Mutants.Workers;

/// <summary>Workers that share a list of jobs, and say every half minute how far they are.</summary>
internal sealed class Crew(IReadOnlyList<IWorker> workers, TextWriter progress)
{
    private static readonly TimeSpan TellEvery = TimeSpan.FromSeconds(30);

    public IWorker First => workers[0];

    /// <summary>Does every job; the first exception ends all, and is thrown.</summary>
    /// <param name="what">The jobs, in the plural.</param>
    public void Do<TJob>(string what, IReadOnlyCollection<TJob> jobs, Action<IWorker, TJob> work)
    {
        var waiting = new ConcurrentQueue<TJob>(jobs);
        var clock = Stopwatch.StartNew();
        using var timer = new Timer(_ => progress.WriteLine($"{jobs.Count - waiting.Count} of {jobs.Count} {what} after {clock.Elapsed.TotalSeconds:0} s"), state: null, TellEvery, TellEvery);
        Task.WhenAll(workers.Select(worker => Task.Factory.StartNew(() => Drain(worker), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default))).GetAwaiter().GetResult();

        void Drain(IWorker worker)
        {
            try
            {
                while (waiting.TryDequeue(out var job))
                    work(worker, job);
            }
            finally
            {
                waiting.Clear();
            }
        }
    }
}
