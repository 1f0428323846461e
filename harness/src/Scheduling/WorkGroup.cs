using System.Runtime.ExceptionServices;

namespace Elastickv.Jepsen.Harness.Scheduling;

/// <summary>Tasks that run side by side and end together. The first error cancels the others. Thread-safe.</summary>
internal sealed class WorkGroup(CancellationToken stop) : IDisposable
{
    private readonly CancellationTokenSource _end = CancellationTokenSource.CreateLinkedTokenSource(stop);
    private readonly HashSet<Task> _running = [];
    private Exception? _error;

    public CancellationToken End => _end.Token;

    /// <summary>Starts work. The returned task never fails: <see cref="TryWaitAsync"/> reports the error.</summary>
    public Task Start(Func<Task> work)
    {
        var task = RunAsync(work);
        lock (_running)
        {
            _running.RemoveWhere(one => one.IsCompleted);
            _running.Add(task);
        }

        return task;
    }

    /// <summary>Waits for all work, also for what is started meanwhile, and then throws the first error.</summary>
    /// <returns>False if the work was cancelled from outside.</returns>
    public async Task<bool> TryWaitAsync()
    {
        while (ListRunning() is [_, ..] running)
            await Task.WhenAll(running);
        if (_error is { } error)
            ExceptionDispatchInfo.Throw(error);
        return !End.IsCancellationRequested;
    }

    public void Dispose() => _end.Dispose();

    private List<Task> ListRunning()
    {
        lock (_running)
            return [.. _running.Where(one => !one.IsCompleted)];
    }

    private async Task RunAsync(Func<Task> work)
    {
        try
        {
            await work();
        }
        catch (Exception error)
        {
            if (error is not OperationCanceledException || !End.IsCancellationRequested)
                Interlocked.CompareExchange(ref _error, error, comparand: null);
            await _end.CancelAsync();
        }
    }
}
