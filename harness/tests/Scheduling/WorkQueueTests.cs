using Elastickv.Jepsen.Harness.Doctor;
using Elastickv.Jepsen.Harness.Scheduling;
using Elastickv.Jepsen.Harness.Tests.Fakes;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Harness.Tests.Scheduling;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class WorkQueueTests : IDisposable
{
    private readonly FakeTimeProvider _time = new();
    private readonly FakeMachine _machine = new() { Cores = 2 };
    private readonly List<WorkItem> _admitted = [];
    private readonly WorkQueue _queue;

    public WorkQueueTests()
    {
        _machine.HasRoom = (_, item) =>
        {
            _admitted.Add(item);
            return true;
        };
        _queue = new(_machine, _time, Timeout.InfiniteTimeSpan, CancellationToken.None);
    }

    public void Dispose() => _queue.Dispose();

    [Test]
    public void A_machine_that_is_behind_gets_fewer_items_but_one_of_each_line()
    {
        _machine.Backlog = 40;
        Wait(seconds: 5);

        Enter(WorkKind.Life, count: 10);
        Enter(WorkKind.Run, count: 10);
        Wait(seconds: 5);

        Assert.That(_admitted.Select(item => item.Kind), Is.EqualTo([WorkKind.Life, WorkKind.Run]));
        Assert.That(_queue.WasBehindSince(_time.GetTimestamp()));
    }

    [Test]
    public void Long_items_that_keep_the_machine_full_leave_the_others_their_limit()
    {
        Enter(WorkKind.Run, count: 5);
        Wait(seconds: 1);
        _machine.Backlog = 9;
        Wait(seconds: 60);

        Assert.That(_queue.Limit, Is.InRange(2, 2.7));
    }

    [Test]
    public void Spare_work_gets_one_item_while_needed_work_waits()
    {
        Enter(WorkKind.Life, count: 100);
        Enter(WorkKind.Spare, count: 100);
        Wait(seconds: 60);

        Assert.That(_admitted.Count(item => item.Kind == WorkKind.Spare), Is.EqualTo(1));
        Assert.That(_admitted, Has.Count.GreaterThan(5));
    }

    [Test]
    public void Replays_take_a_share_and_the_worst_harm_goes_first()
    {
        foreach (var rank in Enumerable.Range(0, 100).Reverse())
            _ = _queue.EnterAsync(new(WorkKind.Replay, Nodes: 1, Cores: 0.5) { Rank = rank }, CancellationToken.None);
        Enter(WorkKind.Life, count: 100);
        Wait(seconds: 60);

        var byKind = _admitted.ToLookup(item => item.Kind, item => item.Rank);
        Assert.That(byKind[WorkKind.Replay].SkipWhile(rank => rank > 90).Take(2), Is.EqualTo([0, 1]));
        Assert.That(byKind[WorkKind.Life].Count(), Is.GreaterThan(2).And.LessThan(byKind[WorkKind.Replay].Count()));
    }

    [Test]
    public void Nodes_that_an_item_starts_beyond_its_word_count()
    {
        var item = new WorkItem(WorkKind.Life, Nodes: 1, Cores: 0) { CountRunning = () => 200 };
        _ = _queue.EnterAsync(item, CancellationToken.None);
        Enter(WorkKind.Life, count: 1);
        Wait(seconds: 60);

        Assert.That((_queue.Items, _queue.Nodes), Is.EqualTo((1, 200)));
    }

    [TestCase(100, 1)]
    [TestCase(1000, 2)]
    [TestCase(6000, 12)]
    public void The_disk_holds_the_logs_of_all_admitted_nodes(long megabytes, int clusters)
    {
        var (notes, running) = (new List<string>(), new List<WorkItem>());
        var disk = MachineResources.TemporaryDisk with { ReadFree = () => megabytes * 1_000_000 };
        var (machine, item) = (new LocalMachine([disk], KernelCounters.Local, notes.Add), new WorkItem(default, 3, 0));

        while (machine.Holds(running, item))
            running.Add(item);

        Assert.That(running, Has.Count.EqualTo(clusters));
        Assert.That(notes, Has.One.Contains("TMPDIR"));
    }

    [TestCase("0::/job", "job/cpu.max", "70000 100000")]
    [TestCase("3:cpu,cpuacct:/job", "cpu,cpuacct/job/cpu.cfs_quota_us", "70000")]
    public void A_quota_that_is_used_up_counts_in_place_of_the_cores(string group, string file, string quota)
    {
        using var root = new TestFolder();
        var folder = Path.GetDirectoryName($"sys/fs/cgroup/{file}");
        Write("proc/self/cgroup", group);
        Write("proc/stat", "cpu  1\ncpu0 1\ncpu1 1\nprocs_running 7\nprocs_blocked 1");
        Write($"sys/fs/cgroup/{file}", quota);
        Write($"{folder}/cpu.cfs_period_us", "100000");
        Write($"{folder}/cpu.stat", "nr_throttled 1");
        var machine = new LocalMachine([], new KernelCounters(root.Path), _ => { });

        var unused = machine.ReadBacklog();
        Write($"{folder}/cpu.stat", "nr_throttled 2");

        Assert.That(new[] { unused, machine.ReadBacklog() }, Is.EqualTo([3.5, 10]).Within(0.01));

        void Write(string path, string text)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(root.At(path))!);
            File.WriteAllText(root.At(path), $"{text}\n");
        }
    }

    private void Enter(WorkKind kind, int count)
    {
        foreach (var item in Enumerable.Repeat(new WorkItem(kind, Nodes: 1, Cores: 0.5), count))
            _ = _queue.EnterAsync(item, CancellationToken.None);
    }

    private void Wait(int seconds)
    {
        for (var tick = 0; tick < TimeSpan.FromSeconds(seconds) / Capacity.Tick; tick++)
            _time.Advance(Capacity.Tick);
    }
}
