using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Resources;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Resources;

/// <summary>One client writes every 50 ms for 20 s, and a step begins at 10 s. Times are in milliseconds.</summary>
internal sealed class StallCheckerTests
{
    private const long Ms = 1_000_000;
    private const int Step = 10_000;

    [TestCase(200, 0, 0, ExpectedResult = Verdict.Valid)]
    [TestCase(1_500, 0, 0, ExpectedResult = Verdict.Invalid)]
    [TestCase(1_500, 1, 0, ExpectedResult = Verdict.Valid)]
    [TestCase(3_000, 1, 0.1, ExpectedResult = Verdict.Invalid)]
    [TestCase(3_000, 0, 0.9, ExpectedResult = Verdict.Valid)]
    public Verdict A_gap_is_a_stall_beyond_what_load_explains(int gap, double cpu, double io) =>
        Check(RunOf(time => time == Step ? gap : 50), cpu, io).Verdict;

    [Test]
    public void The_gap_is_reported_beside_the_quiet_one_and_named_after_its_step()
    {
        var result = Check(RunOf(time => time == Step ? 3_000 : 50));

        Assert.That(result.Findings.Single().Variant, Is.EqualTo("cutover"));
        Assert.That((result.Looked["cutover-gap-ms"], result.Looked["quiet-gap-ms"]), Is.EqualTo((3_000L, 50L)));
    }

    [TestCase(false, ExpectedResult = 1L)]
    [TestCase(true, ExpectedResult = 0L)]
    public long A_step_is_evidence_only_if_its_stall_would_be_reported(bool onlyMeasures)
    {
        var checker = new StallChecker(ClientRequest.Of, []) { OnlyMeasures = onlyMeasures };

        return checker.Check(RunOf(_ => 50), default).Looked[StallChecker.Steps];
    }

    [Test]
    public void A_long_gap_that_load_explains_is_no_evidence() =>
        Assert.That(Check(RunOf(time => time == Step ? 3_000 : 50), io: 0.9).Looked[StallChecker.Steps], Is.Zero);

    [TestCase(Step, ExpectedResult = Verdict.Valid)]
    [TestCase(Step - 1_000, ExpectedResult = Verdict.Invalid)]
    public Verdict A_large_upload_explains_the_gap_that_it_overlaps(int upload) =>
        new StallChecker(write => ClientRequest.Of(write) with { IsLarge = write.Time == upload * Ms }, [])
            .Check(RunOf(time => time == Step ? 3_000 : 50), default).Verdict;

    [Test]
    public void A_known_issue_that_explains_its_writes_explains_the_stall()
    {
        var run = RunOf(time => time == Step ? 3_000 : 50);
        var proof = Check(run).Findings.Single().Operations.ToImmutableDictionary(index => index, _ => "K-1");

        Assert.That(Check(run with { ExcusedFailures = proof }).Verdict, Is.EqualTo(Verdict.Valid));
    }

    [TestCase("fault", 9_000, ExpectedResult = Verdict.Valid)]
    [TestCase("fault", 10_500, ExpectedResult = Verdict.Valid)]
    [TestCase("fault", 12_500, ExpectedResult = Verdict.Invalid)]
    [TestCase("fault", 12_500, 30, ExpectedResult = Verdict.Valid)]
    [TestCase("election", 13_100, ExpectedResult = Verdict.Valid)]
    [TestCase("suite", 12_000, ExpectedResult = Verdict.Valid)]
    public Verdict A_disturbance_explains_the_gap(string what, int time, int stepLength = 3_000)
    {
        var run = RunOf(at => at == Step ? 3_000 : 50, stepLength);
        EventData data = what switch
        {
            "fault" => new FaultBegan("f1"),
            "election" => new RaftObserved(RaftChange.LeaderElected, 3),
            _ => new SuiteStalled(1),
        };
        var kind = data is FaultBegan ? RunEventKind.FaultBegin : RunEventKind.Note;
        var entry = RunEvent.Of(time * Ms, kind, what, ["n1"], data);
        return Check(run with { Timeline = run.Timeline.Add(entry) }).Verdict;
    }

    [TestCase(0, ExpectedResult = Verdict.Valid)]
    [TestCase(100, ExpectedResult = Verdict.Valid)]
    [TestCase(3_000, ExpectedResult = Verdict.Invalid)]
    public Verdict Refusals_count_only_while_clients_keep_trying(int tryingFor)
    {
        var run = RunOf(_ => 50);
        var history = run.History.Chunk(2).SelectMany(call => ((call[0].Time / Ms) - Step) switch
        {
            < 0 or >= 3_000 => call,
            var since when since < tryingFor =>
                [call[0], call[1] with { Type = OperationType.Fail, Error = "ERR connection refused" }],
            _ => [],
        });
        var numbered = history.Select((operation, index) => operation with { Index = index });
        return Check(run with { History = new History([.. numbered]) }).Verdict;
    }

    [Test]
    public void A_busy_machine_that_delays_writes_at_random_is_not_blamed_on_the_step()
    {
        var random = new Random(1);
        var runs = Enumerable.Range(0, 300)
            .Select(_ => RunOf(_ => (int)(-Math.Log(1 - random.NextDouble()) * (random.Next(5) == 0 ? 600 : 30)) + 1));
        var results = runs.Select(run => Check(run, cpu: 1)).ToList();

        Assert.That(results.Count(result => result.Looked["cutover-gap-ms"] > 1_000), Is.GreaterThan(50));
        Assert.That(results.Select(result => result.Verdict), Is.All.EqualTo(Verdict.Valid));
    }

    private static CheckResult Check(RunRecord run, double cpu = 0, double io = 0)
    {
        var samples = Enumerable.Range(0, 30).Select(second => new ResourceSample(second * 1_000 * Ms)
        {
            CpuPressureSeconds = second * cpu,
            IoPressureSeconds = second * io,
        });
        return new StallChecker(ClientRequest.Of, [.. samples]).Check(run, default);
    }

    private static RunRecord RunOf(Func<int, int> latencyAt, int stepLength = 30)
    {
        var history = new HistoryBuilder().Nodes("n1");
        for (var time = 0; time < 2 * Step;)
        {
            var end = time + latencyAt(time);
            history.Write(OperationValue.Of("v"), time * Ms, end * Ms, node: "n1");
            time = end;
        }

        return history.ToRun() with
        {
            Timeline =
            [
                new RunEvent(Step * Ms, RunEventKind.RolloutBegin, "cutover", [], null),
                new RunEvent((Step + stepLength) * Ms, RunEventKind.RolloutEnd, "cutover", [], null),
            ],
        };
    }
}
