using System.Globalization;
using System.Text;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Resources;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Resources;

internal sealed class LeakCheckerTests
{
    private static readonly ResourceUse Idle = new() { Descriptors = 42, Threads = 7, Goroutines = 116, HeapBytes = 1 };

    [TestCase(new long[] { 100, 102, 104, 106, 108, 110, 112 }, ExpectedResult = "Steady")]
    [TestCase(new long[] { 100, 110, 190, 130, 140, 150, 160 }, ExpectedResult = "Steady")]
    [TestCase(new long[] { 100, 190, 200, 210, 220, 230, 240 }, ExpectedResult = "Steady")]
    [TestCase(new long[] { 488, 559, 650, 723, 797, 840, 893 }, ExpectedResult = "Steady")]
    [TestCase(new long[] { 64, 96, 112, 120, 124, 126, 127 }, ExpectedResult = "Slowing")]
    [TestCase(new long[] { 100, 130, 155, 176, 194, 209, 222 }, ExpectedResult = "Slowing")]
    [TestCase(new long[] { 100, 110, 120, 130, 140, 150, 150 }, ExpectedResult = "Slowing")]
    [TestCase(new long[] { 230, 241, 242, 243, 244, 245, 246 }, ExpectedResult = "Creeping")]
    [TestCase(new long[] { 1, 1, 2, 2, 3, 3, 4, 4, 5, 5, 6 }, ExpectedResult = "Creeping")]
    [TestCase(new long[] { 16, 32, 32, 64, 64, 64, 128 }, ExpectedResult = "Stepped")]
    [TestCase(new long[] { 16, 32, 32, 64, 64, 64, 64 }, ExpectedResult = "Stepped")]
    [TestCase(new long[] { 142, 142, 145, 158, 159, 159, 158 }, ExpectedResult = "Level")]
    [TestCase(new long[] { 100, 120, 130, 135, 138, 138, 138 }, ExpectedResult = "Level")]
    [TestCase(new long[] { 100, 110, 120, 130, 140, 150, 100 }, ExpectedResult = "Level")]
    [TestCase(new long[] { 100, 100, 100, 900, 900, 900, 900 }, ExpectedResult = "Level")]
    public string The_trend_follows_resources_that_are_never_released(long[] values) =>
        LeakRule.Goroutines.FindTrend(values).ToString();

    [TestCase(50UL, ExpectedResult = Verdict.Invalid)]
    [TestCase(5_000UL, ExpectedResult = Verdict.Unknown)]
    public Verdict A_heap_that_the_Raft_log_can_explain_proves_no_leak(ulong entries)
    {
        var run = RunOf(Enumerable.Range(1, 7).Select(n => new ResourcesMeasured(Idle with { HeapBytes = n << 21 })));

        return new LeakChecker { LogEntries = entries, ValueSize = 32_768 }.Check(run, default).Verdict;
    }

    /// <summary>The fixture has a sample a minute of elastickv d9a031d, through 40 minutes of writes.</summary>
    [Test]
    public void The_real_node_shows_no_leak([Values("n1", "n3")] string node)
    {
        var rows = Encoding.ASCII.GetString(RealNode.Read("resources/soak.tsv")).Split('\n')
            .Select(line => line.Split('\t')).Where(row => row[0] == node)
            .Select(row => Array.ConvertAll(row[2..], cell => long.Parse(cell, CultureInfo.InvariantCulture))).ToList();
        var windows =
            from stride in Enumerable.Range(1, 8)
            from start in Enumerable.Range(0, Math.Max(0, rows.Count - (6 * stride)))
            select Enumerable.Range(0, 7).Select(cycle => rows[start + (cycle * stride)])
                .Select(row => Idle with { Threads = row[0], Descriptors = row[1], Goroutines = row[2] });
        var afterSnapshots = rows.Where((row, index) => index == 0 || row[3] < rows[index - 1][3] * 0.6)
            .Select(row => row[3] << 10).ToList();

        // Its descriptors do creep up, by about one in three minutes.
        Assert.That(windows.Select(uses => Check(uses).Verdict), Is.Not.Empty.And.None.EqualTo(Verdict.Invalid));
        Assert.That(windows.Take(rows.Count - 6).Select(uses => Check(uses).Verdict), Is.All.EqualTo(Verdict.Valid));
        Assert.That(afterSnapshots, Has.Count.EqualTo(5));
        Assert.That(LeakRule.Heap.FindTrend(afterSnapshots), Is.EqualTo(Trend.Level));
    }

    [Test]
    public void A_pool_that_grows_to_its_busiest_moment_is_no_leak()
    {
        var random = new Random(1);
        for (var trial = 0; trial < 2_000; trial++)
        {
            var pool = 0L;
            var values = Enumerable.Range(0, 7).Select(_ => (pool = Math.Max(pool, random.Next(11))) + random.Next(4));

            Assert.That(LeakRule.Goroutines.FindTrend([.. values]), Is.Not.EqualTo(Trend.Steady), $"trial {trial}");
        }
    }

    [Test]
    public void A_restart_leaves_too_few_checkpoints()
    {
        var run = RunOf(Enumerable.Repeat(new ResourcesMeasured(Idle), 7));
        var start = RunEvent.Of(0, RunEventKind.NodeStart, "", ["n1"], new NodeStarted(StartResult.Ready));

        var result = new LeakChecker().Check(run with { Timeline = run.Timeline.Insert(3, start) }, default);

        Assert.That(result.Verdict, Is.EqualTo(Verdict.Unknown));
    }

    [TestCase(false, ExpectedResult = Verdict.Valid)]
    [TestCase(true, ExpectedResult = Verdict.Unknown)]
    public Verdict Missing_profiles_are_inconclusive_if_the_suite_enabled_pprof(bool isEnabled)
    {
        var checkpoint = new ResourcesMeasured(new() { Threads = 7, Descriptors = 9 }) { PprofEnabled = isEnabled };

        return new LeakChecker().Check(RunOf(Enumerable.Repeat(checkpoint, 7)), default).Verdict;
    }

    [Test]
    public void A_node_without_pprof_is_listed_and_still_checked_for_descriptors()
    {
        var result = Check(Enumerable.Range(0, 7).Select(n => new ResourceUse { Threads = 7, Descriptors = 9 * n }));

        Assert.That(result.Findings.Single().Kind, Is.EqualTo("descriptor-leak"));
        Assert.That(result.NotTested.Single().Name, Is.EqualTo("pprof"));
    }

    [TestCase("github.com/cockroachdb/pebble/v2/internal/manual.New", ExpectedResult = null)]
    [TestCase("github.com/bootjp/elastickv/kv.(*fsm).apply.func1", ExpectedResult = "kv.(*fsm).apply")]
    public string? A_growing_heap_is_blamed_on_its_site_unless_that_is_the_block_cache(string function)
    {
        var checkpoints = Enumerable.Range(1, 7).Select(cycle =>
        {
            var profile = new GoProfile(
                $"heap profile: 1: 1 [1: 1] @ heap/1048576\n{8 * cycle}: {8 * cycle * 4096} [9: 9] @ 0x1\n"
                + $"#\t0x1\t{function}+0x2\t\t/src/file.go:7\n\n# HeapAlloc = {(5 + (4 * cycle)) << 20}\n");
            var (stacks, cache) = profile.ReadStacks();
            var use = Idle with { HeapBytes = profile.Total };
            return new ResourcesMeasured(use) { HeapStacks = stacks, CacheBytes = cache };
        });
        var findings = new LeakChecker().Check(RunOf(checkpoints), default).Findings;
        return findings.Select(finding => finding.Variant ?? "no site").SingleOrDefault();
    }

    private static CheckResult Check(IEnumerable<ResourceUse> uses) =>
        new LeakChecker().Check(RunOf(uses.Select(use => new ResourcesMeasured(use))), default);

    private static RunRecord RunOf(IEnumerable<ResourcesMeasured> checkpoints) => new()
    {
        History = new History([]),
        Nodes = ["n1"],
        Timeline = [.. checkpoints.Select(at => RunEvent.Of(0, RunEventKind.Note, "", ["n1"], at))],
    };
}
