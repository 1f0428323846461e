using System.Threading.Channels;

namespace Elastickv.Jepsen.Harness.Scheduling;

/// <summary>Admits all of a command's work to the machine, and holds the command's deadline.</summary>
/// <remarks>
/// Work describes itself as a <see cref="WorkItem"/>, and waits in the line of its <see cref="WorkKind"/>. The line
/// that uses the least of its share goes next. Its first item starts if the <see cref="Capacity"/> of the processors
/// and the other resources of the <see cref="IMachine"/> allow it; until then nothing overtakes it. Each line may
/// always run one item, so that other programs can slow a command, but never stop it. An item must not wait for
/// another one while it runs. This class is thread-safe.
/// </remarks>
internal sealed class WorkQueue : IDisposable
{
    /// <summary>How long a replay waits for a machine that is behind.</summary>
    private static readonly TimeSpan MaxWaitForRoom = TimeSpan.FromSeconds(10);

    /// <summary>The longest time that a timer can count. A longer limit is none.</summary>
    private static readonly TimeSpan MaxLimit = TimeSpan.FromDays(49);

    private readonly Dictionary<WorkKind, Channel<Ticket>> _lines = Enum.GetValues<WorkKind>().ToDictionary(
        kind => kind,
        _ => Channel.CreateUnboundedPrioritized<Ticket>(new()
        {
            Comparer = Comparer<Ticket>.Create((a, b) => (a.Item.Rank, a.Number).CompareTo((b.Item.Rank, b.Number))),
        }));

    private readonly List<Ticket> _running = [];
    private readonly Lock _lock = new();
    private readonly IMachine _machine;
    private readonly Capacity _capacity;
    private readonly CancellationTokenSource _deadline, _end;
    private readonly ITimer _ticker;
    private readonly TimeSpan _limit;
    private readonly long _began;
    private long _tickets, _lastTick, _lastBehind = long.MinValue;
    private bool _isLimiting;

    /// <param name="limit">The time until the deadline; <see cref="Timeout.InfiniteTimeSpan"/> for none.</param>
    /// <param name="stop">Ends the work before the deadline.</param>
    public WorkQueue(IMachine machine, TimeProvider time, TimeSpan limit, CancellationToken stop)
    {
        (_machine, Time, _capacity) = (machine, time, new(machine.Cores));
        _limit = limit > MaxLimit ? Timeout.InfiniteTimeSpan : limit;
        _began = _lastTick = time.GetTimestamp();
        _deadline = new(_limit, time);
        _end = CancellationTokenSource.CreateLinkedTokenSource(stop, _deadline.Token);
        _ticker = time.CreateTimer(_ => Measure(), state: null, Capacity.Tick, Capacity.Tick);
    }

    public TimeProvider Time { get; }

    /// <summary>Is cancelled at the deadline, or by a signal.</summary>
    public CancellationToken End => _end.Token;

    public bool HasDeadline => _limit != Timeout.InfiniteTimeSpan;

    /// <summary>Says why <see cref="End"/> was cancelled, as a clause.</summary>
    public string Interruption => _deadline.IsCancellationRequested ? "the time ran out" : "it was interrupted";

    public TimeSpan Elapsed => Time.GetElapsedTime(_began);

    /// <summary>The time until the deadline; <see cref="TimeSpan.MaxValue"/> without one.</summary>
    public TimeSpan TimeLeft => HasDeadline ? new(Math.Max(0, (_limit - Elapsed).Ticks)) : TimeSpan.MaxValue;

    /// <summary>The load up to which items are admitted.</summary>
    public double Limit => Read(() => _capacity.Limit);

    public int Nodes => Read(CountNodes);

    public int Items => Read(() => _running.Count);

    /// <summary>Whether a processor is free that no waiting item could use.</summary>
    public bool HasIdleTime => Read(() => _capacity.HasIdleTime && !_isLimiting);

    public bool IsBehind => Read(() => _capacity.IsBehind);

    private double Load => _running.Sum(one => one.Item.Load);

    /// <summary>Checks whether the machine was behind at any moment since a timestamp of <see cref="Time"/>.</summary>
    public bool WasBehindSince(long timestamp) =>
        Read(() => _lastBehind >= timestamp || Time.GetElapsedTime(_lastTick) > 10 * Capacity.Tick);

    /// <summary>Waits until the item is admitted. Dispose the result when its nodes are stopped.</summary>
    /// <exception cref="OperationCanceledException">The wait was cancelled, or the deadline has passed.</exception>
    public async Task<IDisposable> EnterAsync(WorkItem item, CancellationToken stop)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(stop, End);
        end.Token.ThrowIfCancellationRequested();
        var ticket = new Ticket(this, item, Interlocked.Increment(ref _tickets), Time.GetTimestamp());
        await using var cancelling = end.Token.Register(() => Update(() => ticket.Admission.TrySetCanceled(end.Token)));
        Update(() => _lines[item.Kind].Writer.TryWrite(ticket));
        await ticket.Admission.Task;
        return ticket;
    }

    /// <summary>Runs work once it is admitted.</summary>
    /// <inheritdoc cref="EnterAsync"/>
    public async Task<T> RunAsync<T>(WorkItem item, Func<Task<T>> work, CancellationToken stop)
    {
        using (await EnterAsync(item, stop))
            return await work();
    }

    public void Dispose()
    {
        _ticker.Dispose();
        _end.Dispose();
        _deadline.Dispose();
    }

    /// <summary>Returns a line's claim on a full machine. Lives find the most for their time.</summary>
    private static double FindShare(WorkKind kind) => kind switch
    {
        WorkKind.Replay => 4,
        WorkKind.Life => 3,
        WorkKind.Run => 2,
        WorkKind.Spare => 0.001,
        _ => 1,
    };

    private int CountNodes() => _running.Sum(one => one.Item.CurrentNodes);

    private T Read<T>(Func<T> read)
    {
        lock (_lock)
            return read();
    }

    private void Update(Action change)
    {
        lock (_lock)
        {
            change();
            _isLimiting = false;
            while (FindNext() is { } next && Fits(next.Item))
            {
                _lines[next.Item.Kind].Reader.TryRead(out _);
                _running.Add(next);
                next.Admission.SetResult();
            }
        }
    }

    private void Measure() => Update(() =>
    {
        _capacity.Add(_machine.ReadBacklog(), Time.GetElapsedTime(_lastTick), Load, CountNodes(), _isLimiting);
        _lastTick = Time.GetTimestamp();
        _lastBehind = _capacity.IsBehind ? _lastTick : _lastBehind;
    });

    private Ticket? Peek(WorkKind kind)
    {
        var line = _lines[kind].Reader;
        while (line.TryPeek(out var first) && first.Admission.Task.IsCanceled)
            line.TryRead(out _);
        return line.TryPeek(out var next) ? next : null;
    }

    private Ticket? FindNext()
    {
        if (_running is [{ Item.Kind: WorkKind.Alone }] || TimeLeft == TimeSpan.Zero)
            return null;
        var waiting = _lines.Keys.Select(Peek).OfType<Ticket>().ToList();
        return waiting.Where(MayStart)
            .MinBy(one => (FindLoad(one.Item.Kind) / FindShare(one.Item.Kind), one.Item.Kind));

        bool MayStart(Ticket one) => one.Item switch
        {
            { Kind: WorkKind.Alone } => _running is [] && waiting.Count == 1,
            { Kind: WorkKind.Replay } when _capacity.IsBehind && Time.GetElapsedTime(one.Since) < MaxWaitForRoom =>
                false,
            { Pool: { } pool } => _running.Count(other => other.Item.Pool == pool) < pool.Size,
            _ => true,
        };
    }

    private double FindLoad(WorkKind kind) => _running.Where(one => one.Item.Kind == kind).Sum(one => one.Item.Load);

    private bool Fits(WorkItem item)
    {
        if (FindLoad(item.Kind) > 0)
        {
            _isLimiting = Load + item.Load > _capacity.Limit;
            if (_isLimiting || _capacity.IsSettling(CountNodes()))
                return false;
        }

        return _machine.Holds(_running.ConvertAll(one => one.Item), item);
    }

    private sealed class Ticket(WorkQueue queue, WorkItem item, long number, long since) : IDisposable
    {
        public WorkItem Item => item;

        public long Number => number;

        public long Since => since;

        public TaskCompletionSource Admission { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public void Dispose() => queue.Update(() => queue._running.Remove(this));
    }
}
