using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs;

/// <summary>
/// Stops a run when its store's file system fills up. Reserves some space, so that the event can be recorded and the
/// run checked.
/// </summary>
internal sealed class StoreWatch : IDisposable
{
    private const long ReserveBytes = 1 << 20;

    /// <summary>The free space below which the run stops, early enough that no history line is truncated.</summary>
    private const long MinFreeBytes = 512 << 10;

    /// <summary>
    /// The free space below which an out-of-space error is attributed to the store. A 64 MB allocation fails before the
    /// disk is full.
    /// </summary>
    private const long ScarceBytes = 128 << 20;

    private static readonly string[] NoSpace = ["no space left on device", "disk is full"];
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    private readonly Func<long> _freeBytes;
    private readonly Timeline _timeline;
    private readonly Action _stop;
    private readonly IDisposable? _reserve;
    private volatile bool _hasNodeComplained;
    private int _isFull;

    internal StoreWatch(Func<long> freeBytes, IDisposable? reserve, Timeline timeline, Action stop)
    {
        (_freeBytes, _reserve, _timeline, _stop) = (freeBytes, reserve, timeline, stop);
        timeline.Recorded += happened => _hasNodeComplained |= ReportsNoSpace(happened);
    }

    public bool IsFull => Volatile.Read(ref _isFull) != 0;

    /// <param name="folder">The run's folder; null watches nothing.</param>
    /// <param name="stop">Called once, when the store is full.</param>
    public static StoreWatch Create(string? folder, Timeline timeline, Action stop) => folder is null
        ? new StoreWatch(() => long.MaxValue, reserve: null, timeline, stop)
        : new StoreWatch(() => new DriveInfo(folder).AvailableFreeSpace, Reserve(folder), timeline, stop);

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
        var free = _freeBytes();
        var isSuspect = _hasNodeComplained || MentionsSpace(failure?.Message);
        if (free >= (isSuspect ? ScarceBytes : MinFreeBytes))
            return false;
        if (Interlocked.Exchange(ref _isFull, 1) == 0)
        {
            Dispose();
            try
            {
                _timeline.RecordData(RunEventKind.Note, StoreFull.Note, [], new StoreFull(free));
            }
            finally
            {
                _stop();
            }
        }

        return true;
    }

    public void Dispose() => _reserve?.Dispose();

    /// <summary>Checks whether a node reported a lack of disk space, ignoring exits expected from a fault.</summary>
    private static bool ReportsNoSpace(RunEvent happened) => happened.Data switch
    {
        NodeExited exit => happened.Name != ExitReason.Excused && exit.Output.Append(exit.Message).Any(MentionsSpace),
        NodeStarted start => start.Output.Append(start.Message).Any(MentionsSpace),
        _ => false,
    };

    private static bool MentionsSpace(string? text) =>
        NoSpace.Any(phrase => text?.Contains(phrase, StringComparison.OrdinalIgnoreCase) == true);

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
