using Elastickv.Jepsen.Harness.Scheduling;
using Elastickv.Jepsen.Harness.Tests.Fakes;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Harness.Tests.Scheduling;

/// <summary>Random items share simulated cores, and cost more or less than they say.</summary>
internal sealed class QueueSimulationTests
{
    private static readonly int[] Cores = [1, 2, 3, 4, 8, 16, 32, 64];

    [Test]
    public async Task Every_item_runs_once_within_the_limits([ValueSource(nameof(Cores))] int cores)
    {
        using var simulation = new Simulation(cores, seed: cores, Timeout.InfiniteTimeSpan);

        await simulation.RunAsync();

        Assert.That(simulation.Jobs.Select(job => (job.Admissions, job.Left <= 0)), Has.All.EqualTo((1, true)));
        Assert.That(simulation.Violations, Is.Empty);
        Assert.That(simulation.BusyShare, Is.GreaterThan(0.6), "the cores were left idle");
    }

    [Test]
    public async Task At_the_deadline_no_item_waits_and_none_starts([ValueSource(nameof(Cores))] int cores)
    {
        var deadline = TimeSpan.FromSeconds(new Random(cores).Next(1, 20));
        using var simulation = new Simulation(cores, seed: 100 + cores, deadline);

        await simulation.RunAsync();

        var waiting = simulation.Jobs.Where(job => job.Admissions == 0).Select(job => job.Entry).ToList();
        await ((Task)Task.WhenAll(waiting)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        Assert.That(simulation.Queue.Elapsed, Is.EqualTo(deadline));
        Assert.That(waiting.Select(entry => entry.IsCanceled), Is.Not.Empty.And.All.True);
        Assert.That(simulation.Violations, Is.Empty);
    }

    private sealed class Job(WorkItem item, double seconds)
    {
        public WorkItem Item => item;

        public double Left { get; set; } = seconds;

        public int Admissions { get; set; }

        public Task<IDisposable> Entry { get; set; } = null!;
    }

    private sealed class Simulation : IDisposable
    {
        private const int PoolSize = 3;

        private readonly FakeTimeProvider _time = new();
        private readonly FakeMachine _machine;
        private readonly Dictionary<WorkItem, Job> _jobs = new(ReferenceEqualityComparer.Instance);
        private readonly List<Job> _running = [];
        private readonly double _slowness;
        private readonly int _maxNodes;
        private double _used, _offered;

        public Simulation(int cores, int seed, TimeSpan deadline)
        {
            var random = new Random(seed);
            (_slowness, _maxNodes) = (0.5 + (2 * random.NextDouble()), cores * random.Next(20, 60));
            _machine = new() { Cores = cores, HasRoom = Admit };
            Queue = new(_machine, _time, deadline, CancellationToken.None);
            for (var count = 0; count < 40 * cores; count++)
            {
                var kind = count == 0 ? WorkKind.Alone : (WorkKind)random.Next((int)WorkKind.Alone);
                var item = new WorkItem(kind, random.Next(1, 7), random.NextDouble())
                {
                    Rank = random.Next(3),
                    Pool = count is > 0 and < 10 ? (this, PoolSize) : null,
                };
                _jobs[item] = new(item, seconds: 0.1 + (4 * random.NextDouble()));
            }
        }

        public WorkQueue Queue { get; }

        public IEnumerable<Job> Jobs => _jobs.Values;

        public List<string> Violations { get; } = [];

        public double BusyShare => _used / _offered;

        public async Task RunAsync()
        {
            foreach (var job in Jobs.Reverse())
                job.Entry = Queue.EnterAsync(job.Item, CancellationToken.None);
            while (Jobs.Any(job => job.Left > 0) && !Queue.End.IsCancellationRequested)
            {
                Assert.That(Queue.Elapsed, Is.LessThan(TimeSpan.FromHours(1)), "the queue is stuck");

                // Threads wait for a core only once there is more demand than the cores can serve.
                var demand = _slowness * _running.Sum(job => job.Item.Load) / _machine.Cores;
                _machine.Backlog = demand * Math.Max(1, demand);
                (_used, _offered) = (_used + Math.Min(1, demand), _offered + 1);
                _running.ForEach(job => job.Left -= Capacity.Tick.TotalSeconds / Math.Max(1, demand));
                foreach (var job in _running.FindAll(job => job.Left <= 0))
                {
                    _running.Remove(job);
                    (await job.Entry).Dispose();
                }

                _time.Advance(Capacity.Tick);
            }
        }

        public void Dispose() => Queue.Dispose();

        private bool Admit(IReadOnlyCollection<WorkItem> running, WorkItem item)
        {
            if (running.Sum(one => one.Nodes) + item.Nodes > _maxNodes)
                return false;
            var own = running.Where(one => one.Kind == item.Kind).Sum(one => one.Load);
            Check(running.Count == _running.Count, "an item is lost");
            Check(
                own == 0 || running.Sum(one => one.Load) + item.Load <= Queue.Limit + 1e-9,
                "the limit is exceeded");
            Check(running.Count == 0 || running.Append(item).All(one => one.Kind != WorkKind.Alone), "it is not alone");
            Check(item.Pool is null || running.Count(one => one.Pool is not null) < PoolSize, "the pool is exceeded");
            Check(Queue.TimeLeft > TimeSpan.Zero, "the deadline has passed");
            _running.Add(_jobs[item]);
            _jobs[item].Admissions++;
            return true;

            void Check(bool holds, string otherwise) => Violations.AddRange(holds ? [] : [otherwise]);
        }
    }
}
