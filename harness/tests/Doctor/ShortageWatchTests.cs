using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Doctor;
using Elastickv.Jepsen.Harness.Runs;
using Elastickv.Jepsen.Harness.Tests.Fakes;

namespace Elastickv.Jepsen.Harness.Tests.Doctor;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class ShortageWatchTests : IDisposable
{
    private readonly TestFolder _root = new();
    private long _files = 5000;

    public void Dispose() => _root.Dispose();

    [TestCase("accept4: too many open files", 100, ExpectedResult = "open files")]
    [TestCase("accept4: too many open files", 5000, ExpectedResult = null)]
    [TestCase("panic: nil map", 100, ExpectedResult = null)]
    public string? An_exit_is_a_shortage_only_if_it_names_something_scarce(string output, long files)
    {
        using var watch = Watch();
        _files = files;
        watch.ObserveExit(new CommandResult(2, output));
        _files = 5000;

        return watch.Find()?.Name;
    }

    [TestCase(3, ExpectedResult = null)]
    [TestCase(4, ExpectedResult = "memory")]
    public string? A_kill_is_a_shortage_only_if_the_kernel_has_counted_it(int kills)
    {
        Write("proc/vmstat", "oom_kill 3");
        using var watch = Watch();
        Write("proc/vmstat", $"oom_kill {kills}");
        watch.ObserveExit(new CommandResult(137, ""));

        return watch.Find()?.Name;
    }

    [Test]
    public async Task A_shortage_stops_the_work_and_discards_its_result()
    {
        using var watch = Watch();
        var time = new ManualTime();
        var running = watch.RunAsync(
            stop => Task.Delay(Timeout.Infinite, stop).ContinueWith(_ => "invalid", TaskScheduler.Default),
            time,
            CancellationToken.None);
        _files = 0;
        time.Advance(TimeSpan.FromSeconds(1));

        await Assert.ThatAsync(() => running, Throws.TypeOf<ClusterException>().With.Message.Contains("ulimit -n"));
    }

    [Test]
    public void A_run_records_its_shortage()
    {
        var events = new EventList();
        using var store = new StoreWatch(() => long.MaxValue, null, events.Timeline, () => { }) { Machine = Watch() };
        var before = store.Check();
        _files = 0;

        Assert.That((before, store.Check()), Is.EqualTo((false, true)));
        Assert.That(((StoreFull)events.All.Single().Data!).Shortage, Does.Contain("open files"));
    }

    [TestCase("0::/job/step", "", "", "memory.max", "anon 300\nfile 500\nshmem 100")]
    [TestCase("8:pids:/job\n4:memory:/job/step\n0::/", "pids", "memory", "memory.limit_in_bytes", "total_rss 400")]
    public void The_limits_of_an_enclosing_control_group_count(
        string groups, string pids, string memory, string limit, string use)
    {
        Write("proc/self/cgroup", groups);
        Write("proc/meminfo", "MemAvailable:   9000 kB\nSwapFree: 0 kB");
        Write($"sys/fs/cgroup/{memory}/job/{limit}", "1000");
        Write($"sys/fs/cgroup/{memory}/job/memory.stat", use);
        Write($"sys/fs/cgroup/{pids}/job/step/pids.max", "max");
        Write($"sys/fs/cgroup/{pids}/job/pids.max", "100");
        Write($"sys/fs/cgroup/{pids}/job/pids.current", "30");
        var kernel = new KernelCounters(_root.Path);

        Assert.That((kernel.ReadFreeMemory(), kernel.CountFreeThreads(1000, 4096)), Is.EqualTo((600L, 70L)));
    }

    [TestCase(1000u, ExpectedResult = 88L)]
    [TestCase(0u, ExpectedResult = long.MaxValue)]
    public long The_limit_of_processes_counts_the_threads_of_any_user_but_root(uint user)
    {
        Write("proc/7/status", "Uid:\t1000\t1000\nThreads:\t12");
        Write("proc/8/status", "Uid:\t0\t0\nThreads:\t50");

        return new KernelCounters(_root.Path).CountFreeThreads(user, 100);
    }

    private ShortageWatch Watch() =>
        new([MachineResources.OpenFiles with { ReadFree = () => _files }], new KernelCounters(_root.Path));

    private void Write(string path, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(_root.At(path))!);
        File.WriteAllText(_root.At(path), $"{text}\n");
    }
}
