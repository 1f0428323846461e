using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Doctor;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs;

/// <summary>
/// Stops a run when its store's file system fills up, or the machine runs out of something else. Reserves some
/// space, so that the event can be recorded and the run checked.
/// </summary>
internal sealed class StoreWatch : IDisposable
{
    private const long ReserveBytes = 1 << 20;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    private readonly MachineResource _disk;
    private readonly Timeline _timeline;
    private readonly Action _stop;
    private readonly IDisposable? _reserve;
    private volatile bool _hasNodeComplained;
    private int _isFull;

    internal StoreWatch(Func<long> freeBytes, IDisposable? reserve, Timeline timeline, Action stop)
    {
        _disk = MachineResources.StoreDisk("the store") with { ReadFree = freeBytes };
        (_reserve, _timeline, _stop) = (reserve, timeline, stop);
        timeline.Recorded += happened => _hasNodeComplained |= ReportsNoSpace(happened);
    }

    public bool IsFull => Volatile.Read(ref _isFull) != 0;

    /// <summary>Watches all but the store. This instance disposes of it.</summary>
    internal ShortageWatch? Machine { get; init; }

    /// <param name="folder">The run's folder; null watches nothing.</param>
    /// <param name="stop">Called once, when the store is full.</param>
    public static StoreWatch Create(string? folder, Timeline timeline, Action stop) => folder is null
        ? new StoreWatch(() => long.MaxValue, reserve: null, timeline, stop)
        : new StoreWatch(() => FolderSpace.ReadFreeBytes(folder), Reserve(folder), timeline, stop)
        {
            Machine = new DirectoryInfo(Path.Combine(folder, "nodes")).LinkTarget is null
                ? ShortageWatch.Start()
                : ShortageWatch.Start(MachineResources.Disk(TemporaryFolder.InMemory, "free some space there")),
        };

    /// <summary>Polls the free space until the store is full or the token is cancelled.</summary>
    public async Task WatchAsync(TimeProvider time, CancellationToken cancellationToken)
    {
        while (!cancellationToken.IsCancellationRequested && !Check())
            await Task.Delay(Pause, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>Checks the free space, stopping the run if it is too low, and returns <see cref="IsFull"/>.</summary>
    /// <param name="failure">An error that may have come from a lack of space.</param>
    public bool Check(Exception? failure = null)
    {
        if (IsFull)
            return true;
        var free = _disk.ReadFree();
        var isSuspect = _hasNodeComplained || MentionsSpace(failure?.Message);
        var lacking = Machine?.Find(failure);
        if (lacking is null && free >= (isSuspect ? _disk.Scarce : _disk.Exhausted))
            return false;
        if (Interlocked.Exchange(ref _isFull, 1) == 0)
        {
            Dispose();
            try
            {
                var name = lacking is null ? StoreFull.Note : StoreFull.ShortageNote;
                _timeline.RecordData(RunEventKind.Note, name, [], new StoreFull(free) { Shortage = lacking?.Shortage });
            }
            finally
            {
                _stop();
            }
        }

        return true;
    }

    public void Dispose()
    {
        _reserve?.Dispose();
        Machine?.Dispose();
    }

    /// <summary>Checks whether a node reported a lack of disk space, ignoring exits expected from a fault.</summary>
    private bool ReportsNoSpace(RunEvent happened) => happened.Data switch
    {
        NodeExited exit => happened.Name != ExitReason.Excused && exit.Output.Append(exit.Message).Any(MentionsSpace),
        NodeStarted start => start.Output.Append(start.Message).Any(MentionsSpace),
        _ => false,
    };

    private bool MentionsSpace(string? text) =>
        _disk.Symptoms.Any(phrase => text?.Contains(phrase, StringComparison.OrdinalIgnoreCase) == true);

    /// <summary>Reserves space in an open, unlinked file, so that a killed suite leaves nothing behind.</summary>
    private static FileStream? Reserve(string folder)
    {
        var path = Path.Combine(folder, "reserve");
        try
        {
            return new FileStream(
                path,
                new FileStreamOptions
                {
                    Mode = FileMode.Create,
                    Access = FileAccess.Write,
                    PreallocationSize = ReserveBytes
                });
        }
        catch (IOException)
        {
            // There is not even that much; the first check will say so.
            return null;
        }
        finally
        {
            File.Delete(path);
        }
    }
}
