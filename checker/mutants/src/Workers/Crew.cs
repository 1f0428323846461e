using System.Collections.Concurrent;
using System.Diagnostics;

namespace Elastickv.Jepsen.Mutants.Workers;

/// <summary>A pool of workers that share a job queue. Prints progress every 30 seconds.</summary>
internal sealed class Crew(IReadOnlyList<IWorker> workers, TextWriter progress)
{
    private static readonly TimeSpan ProgressInterval = TimeSpan.FromSeconds(30);

    public IWorker First => workers[0];

    /// <summary>Runs all jobs. The first exception discards the remaining jobs and is rethrown.</summary>
    /// <param name="what">A plural noun for the jobs, used in progress messages.</param>
    public void Do<TJob>(string what, IReadOnlyCollection<TJob> jobs, Action<IWorker, TJob> work)
    {
        var waiting = new ConcurrentQueue<TJob>(jobs);
        var clock = Stopwatch.StartNew();
        using var timer = new Timer(
            _ => progress.WriteLine(
                $"{jobs.Count - waiting.Count} of {jobs.Count} {what} after {clock.Elapsed.TotalSeconds:0} s"),
            state: null,
            ProgressInterval,
            ProgressInterval);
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
