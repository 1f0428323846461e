using System.Collections.Concurrent;
using Elastickv.Jepsen.Harness.Scheduling;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>Lends a <see cref="LifeLane"/> to each life that the queue admits. It is thread-safe.</summary>
/// <remarks>
/// A lane is created when all others are in use, so the queue decides how many there are. An idle lane runs no node. It
/// keeps its ports, and the files from which later lives resume, so the one that was used last goes first.
/// </remarks>
/// <param name="create">Creates the lane with this number.</param>
/// <param name="builds">One, or two with a base.</param>
internal sealed class LifeLanes(WorkQueue queue, Func<int, LifeLane> create, int builds) : IAsyncDisposable
{
    /// <summary>The processor time of a life on one build. A window mostly waits for elections and timers.</summary>
    private const double CoresPerLife = 0.15, CoresPerWindow = 0.03;

    private readonly ConcurrentDictionary<string, bool> _baseLacks = new(StringComparer.Ordinal);
    private readonly List<LifeLane> _all = [];
    private readonly List<(LifeLane Lane, bool HadVoters)> _idle = [];

    public WorkQueue Queue => queue;

    /// <summary>The most lanes that may exist, whatever the machine holds.</summary>
    public int MaxLanes { get; init; } = int.MaxValue;

    /// <summary>The base's stored outcomes. They usually spare the base a first trial.</summary>
    public IStoredOutcomes? Stored { get; init; }

    /// <summary>Waits for room to search with a life like this one.</summary>
    /// <param name="rank">The lowest goes first.</param>
    public Task<Loan> BorrowAsync(Life life, int rank, CancellationToken stop) => BorrowAsync(
        life,
        Describe(WorkKind.Life, life, life.IsTimed || Stored?.Has($"{life}") == true ? 1 : builds) with { Rank = rank },
        stop);

    /// <summary>Waits for room to repeat a life.</summary>
    /// <param name="rank">The lowest goes first.</param>
    public Task<Loan> BorrowForReplayAsync(Life life, int rank, CancellationToken stop) =>
        BorrowAsync(life, Describe(WorkKind.Replay, life, builds) with { Rank = rank }, stop);

    public async ValueTask DisposeAsync() => await Task.WhenAll(_all.Select(lane => lane.DisposeAsync().AsTask()));

    private WorkItem Describe(WorkKind kind, Life life, int sides) =>
        new(kind, sides * life.Size.Nodes, sides * (life.HasVoters ? CoresPerWindow : CoresPerLife))
        {
            Groups = life.Size.Groups,
            Pool = (this, MaxLanes),
        };

    private async Task<Loan> BorrowAsync(Life life, WorkItem item, CancellationToken stop)
    {
        var admission = await queue.EnterAsync(item, stop);
        var lane = TakeLane(life.HasVoters);
        item.CountRunning = () => lane.RunningNodes;
        return new(lane, async () =>
        {
            using (admission)
            {
                // After an interruption, the lanes are removed as a whole.
                if (!stop.IsCancellationRequested)
                    await lane.StopAsync(stop);
                lock (_idle)
                    _idle.Add((lane, life.HasVoters));
            }
        });
    }

    /// <summary>Gives windows their own lanes, or each of those many would have to store every phase.</summary>
    private LifeLane TakeLane(bool hasVoters)
    {
        lock (_idle)
        {
            if (_idle.FindLastIndex(one => one.HadVoters == hasVoters || _all.Count >= MaxLanes) is >= 0 and var at)
            {
                var lane = _idle[at].Lane;
                _idle.RemoveAt(at);
                return lane;
            }

            _all.Add(create(_all.Count + 1));
            (_all[^1].BaseLacks, _all[^1].Queue) = (_baseLacks, queue);
            return _all[^1];
        }
    }

    /// <summary>The use of a lane. Its end stops the lane's nodes, and frees their room in the queue.</summary>
    public sealed class Loan(LifeLane lane, Func<Task> end) : IAsyncDisposable
    {
        public LifeLane Lane => lane;

        public async ValueTask DisposeAsync() => await end();
    }
}
