using Elastickv.Jepsen.Cli.Jobs.Costs;
using Elastickv.Jepsen.Harness.Records.Costs;
using MathNet.Numerics.Distributions;

namespace Elastickv.Jepsen.Cli.Tests.Costs;

internal sealed class CostEstimatorTests
{
    private static readonly CostMeasure Throughput = CostMeasure.Defaults[0];

    /// <summary>Rounds of equal real clusters differed by 30% on a busy machine. 5% is the tightest budget.</summary>
    [Test]
    public void Equal_builds_never_exceed_the_budget([Values(0.05, 0.3)] double noise) =>
        Assert.That(Simulate(Throughput with { Budget = 5 }, 1, noise), Has.None.EqualTo(BudgetStatus.Exceeded));

    [Test]
    public void Writes_that_are_30_percent_slower_exceed_the_budget() =>
        Assert.That(Simulate(Throughput, 1 / 1.3, 0.1), Is.All.EqualTo(BudgetStatus.Exceeded));

    [Test]
    public void Stopping_early_rarely_misses_a_slowdown([Values(0.8, 0.85)] double ratio)
    {
        var random = new Random(1);
        var found = Enumerable.Range(0, 100).Select(_ => Measure(random, ratio, noise: 0.15))
            .Where(rounds => Estimate(Throughput, rounds).Status == BudgetStatus.Exceeded).ToList();

        var lost = found.Count(rounds => Enumerable.Range(1, rounds.Count - 1)
            .Any(done => !CostEstimator.MayExceedBudget([Throughput], rounds[..done], done / (double)rounds.Count)));

        Assert.That(lost, Is.LessThan(found.Count / 25.0));
    }

    [TestCase(91, 0, 0.5, ExpectedResult = false)]
    [TestCase(89, 0, 0.5, ExpectedResult = true)]
    [TestCase(89, 30, 0.5, ExpectedResult = false)]
    [TestCase(75, 30, 0.5, ExpectedResult = true)]
    [TestCase(100, 5, 0.25, ExpectedResult = false)]
    [TestCase(92, 30, 0.25, ExpectedResult = true)]
    [TestCase(100, 0, 0.2, ExpectedResult = true)]
    public bool A_measurement_goes_on_only_if_it_may_prove_a_slowdown(int mean, int noise, double done) =>
        CostEstimator.MayExceedBudget(
            [Throughput, Throughput with { Budget = null }],
            [.. Enumerable.Range(0, 14).Select(round => Pair(100, round % 2 == 0 ? mean - noise : mean + noise))],
            done);

    [Test]
    public void An_unresolved_budget_names_a_time_that_decides_it()
    {
        var first = Estimate(Throughput, Alternate(10));
        var second = Estimate(Throughput, Alternate((int)first.SecondsToDecide!.Value));

        Assert.That(first.Status, Is.EqualTo(BudgetStatus.Unresolved));
        Assert.That(second.Status, Is.EqualTo(BudgetStatus.Kept));

        static List<LoadPair> Alternate(int rounds) =>
            [.. Enumerable.Range(0, rounds).Select(round => Pair(100, round % 2 == 0 ? 70 : 130))];
    }

    [Test]
    public void A_slowdown_that_new_clusters_do_not_confirm_is_unresolved() => Assert.That(
        Estimate(Throughput, [.. Enumerable.Repeat(Pair(100, 50), 9)], [.. Enumerable.Repeat(Pair(99, 99), 9)]).Status,
        Is.EqualTo(BudgetStatus.Unresolved));

    [TestCase(1, ExpectedResult = BudgetStatus.Unresolved)]
    [TestCase(10, ExpectedResult = BudgetStatus.Exceeded)]
    public BudgetStatus? One_stall_does_not_decide_the_p99(int stalledRounds)
    {
        var rounds = Enumerable.Range(0, 20).Select(round =>
            new LoadPair(CostLoad.ScheduledWrite, Turn(1_000), Turn(round < stalledRounds ? 90_000 : 1_000)));
        return Estimate(CostMeasure.Defaults.Single(measure => measure.Name == "write-p99"), [.. rounds]).Status;

        static LoadTotals Turn(long latency)
        {
            var histogram = LoadTotals.CreateHistogram();
            histogram.RecordValueWithCount(latency, 100);
            return new LoadTotals(100, 1, 1, histogram);
        }
    }

    [Test]
    public void CPU_time_that_cannot_be_read_is_left_out()
    {
        var report = new CostReport("base", "change", DateTimeOffset.UnixEpoch);
        var cpu = CostMeasure.Defaults.Single(measure => measure.Name == "write-cpu");

        Assert.That(CostEstimator.Estimate(cpu, [[Pair(1, 1), Pair(1, 1)]], TimeSpan.Zero), Is.Null);
        Assert.That(
            CostText.FormatBenchmarks(report, [Pair(200, 150)]),
            Is.EqualTo(["BenchmarkWrite/cluster=base 200 200 ops/s", "BenchmarkWrite/cluster=change 150 150 ops/s"]));
    }

    private static List<BudgetStatus?> Simulate(CostMeasure measure, double ratio, double noise)
    {
        var random = new Random(1);
        return [.. Enumerable.Range(0, 40).Select(_ => Estimate(measure, Next(), Next()).Status)];

        List<LoadPair> Next() => Measure(random, ratio, noise);
    }

    /// <summary>The machine's speed drifts from round to round, and each pair of clusters has a bias.</summary>
    private static List<LoadPair> Measure(Random random, double ratio, double noise)
    {
        var bias = LogNormal.Sample(random, 0, 0.03);
        var speeds = Enumerable.Range(0, 28).Select(_ => LogNormal.Sample(random, 7, 0.3));
        return [.. speeds.Select(speed => Pair(Jitter(speed), Jitter(speed * ratio * bias)))];

        long Jitter(double speed) => (long)(speed * LogNormal.Sample(random, 0, noise / Math.Sqrt(2)));
    }

    private static CostRatio Estimate(CostMeasure measure, List<LoadPair> rounds, List<LoadPair>? again = null) =>
        CostEstimator.Estimate(
            measure, again is null ? [rounds] : [rounds, again], TimeSpan.FromSeconds(rounds.Count))!;

    private static LoadPair Pair(long baseline, long candidate) =>
        new(CostLoad.Write, new LoadTotals(baseline, 1, double.NaN), new LoadTotals(candidate, 1, double.NaN));
}
