using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Local;

namespace Elastickv.Jepsen.Harness.Doctor;

/// <summary>Notices that the machine runs out of something while nodes run, so that no node is blamed for it.</summary>
/// <remarks>An error alone proves no shortage, since a node may leak: the resource must also be scarce.</remarks>
internal sealed class ShortageWatch : IDisposable
{
    private const int Killed = 128 + 9, FileSizeExceeded = 128 + 25;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    private readonly IReadOnlyList<MachineResource> _resources;
    private readonly KernelCounters _kernel;
    private readonly long _earlierKills;

    // Its continuations run inline, so the work is cancelled before it can see the exit that showed the shortage.
    private readonly TaskCompletionSource<MachineResource> _lacking = new();

    public ShortageWatch(IReadOnlyList<MachineResource> resources, KernelCounters kernel)
    {
        (_resources, _kernel, _earlierKills) = (resources, kernel, kernel.CountOutOfMemoryKills());
        NodeProcesses.Subscribe(ObserveExit);
    }

    /// <summary>Watches the machine's limits and these disks.</summary>
    public static ShortageWatch Start(params MachineResource[] disks) =>
        new([.. MachineResources.Limits, .. disks], KernelCounters.Local);

    /// <summary>Runs work whose nodes live in the temporary folder, as <see cref="RunAsync"/> does.</summary>
    public static async Task<T> GuardAsync<T>(Func<CancellationToken, Task<T>> work, CancellationToken stop)
    {
        using var watch = Start(MachineResources.TemporaryDisk);
        return await watch.RunAsync(work, TimeProvider.System, stop);
    }

    /// <summary>Runs work until it ends or a shortage is noticed.</summary>
    /// <exception cref="ClusterException">There was a shortage, so the work's result proves nothing.</exception>
    public async Task<T> RunAsync<T>(Func<CancellationToken, Task<T>> work, TimeProvider time, CancellationToken stop)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(stop);
        var working = work(end.Token);
        var ending = Task.WhenAny(working, _lacking.Task).ContinueWith(
            _ => end.Cancel(), default, TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default);
        while (!working.IsCompleted && Find() is null)
            await Task.WhenAny(working, Task.Delay(Pause, time, CancellationToken.None));
        await Task.WhenAll(ending, working).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return Find(working.Exception) is { } lacking ? throw new ClusterException(lacking.Shortage) : await working;
    }

    /// <summary>Returns the first resource that has run out since the watch began, or null.</summary>
    /// <param name="failure">An error of the suite that may come from a shortage.</param>
    public MachineResource? Find(Exception? failure = null)
    {
        Remember(_resources.FirstOrDefault(resource => resource.IsExhausted()));
        for (; failure is not null; failure = failure.InnerException)
            Remember(Explain($"{failure.GetType().Name}: {failure.Message}"));
        return _lacking.Task.IsCompleted ? _lacking.Task.Result : null;
    }

    public void ObserveExit(CommandResult exit) => Remember(exit.ExitCode switch
    {
        0 => null,
        Killed when _kernel.CountOutOfMemoryKills() > _earlierKills => MachineResources.Memory,
        FileSizeExceeded => Explain(MachineResources.FileSize.Symptoms[0]),
        _ => Explain(exit.Output),
    });

    public void Dispose() => NodeProcesses.Unsubscribe(ObserveExit);

    private MachineResource? Explain(string error) => _resources.FirstOrDefault(resource => resource.Explains(error));

    private void Remember(MachineResource? lacking)
    {
        if (lacking is not null)
            _lacking.TrySetResult(lacking);
    }
}
