using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Nemesis;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Lives.Review;

namespace Elastickv.Jepsen.Cli.Tests.Repro;

[TestFixture]
internal sealed class ReproSessionTests
{
    private static readonly KnownIssueChoice Shipped =
        new(KnownIssueFile.ReadShipped(), Accepts: true) { Sources = [KnownIssueFile.Shipped] };

    private static readonly TwinReport Equal = new("old", "new", 1) { Protocols = [new("redis", 1, 1, 1, [])] };

    [TestCase("U-70 U-71 U-92", "U-92 U-72", Verdict.Valid, Verdict.Valid, "known-issue --fixed U-70,U-71\n")]
    [TestCase("U-70", "", Verdict.Unknown, Verdict.Unknown, "NOT PROVEN")]
    [TestCase("U-70", "", Verdict.Invalid, Verdict.Invalid, "NOT PROVEN")]
    [TestCase("U-70", "U-70", Verdict.Valid, Verdict.Invalid, "latestCommitTSWithIter")]
    [TestCase("U-20", "", Verdict.Valid, Verdict.Unknown, "old build")]
    public async Task A_fix_needs_the_bug_in_the_old_build_only(
        string before, string after, Verdict otherwise, Verdict expected, string text)
    {
        await using var output = new StringWriter();

        var verdict = await ProveAsync(new Build(before, otherwise), new Build(after, otherwise), Equal, output);

        Assert.That(verdict, Is.EqualTo(expected));
        Assert.That(output.ToString(), Does.Contain(text));
        Assert.That($"{output}".Contains("--fixed", StringComparison.Ordinal), Is.EqualTo(expected == Verdict.Valid));
    }

    [TestCase("U-70", ExpectedResult = Verdict.Valid)]
    [TestCase("U-20", ExpectedResult = Verdict.Valid)]
    [TestCase(null, ExpectedResult = Verdict.Invalid)]
    public Task<Verdict> Only_the_outcomes_of_fixed_bugs_may_change(string? fixes) => ProveAsync(
        new Build("U-70", Verdict.Valid),
        new Build("", Verdict.Valid),
        Equal with { Differences = [new("cause", [], "GET", "1", "2") { Fixes = fixes }] });

    [TestCase(Verdict.Valid, ExpectedResult = Verdict.Unknown)]
    [TestCase(Verdict.Invalid, ExpectedResult = Verdict.Invalid)]
    public Task<Verdict> A_comparison_without_a_result_proves_nothing_and_hides_no_violation(Verdict scenario) =>
        ProveAsync(new Build("U-70", scenario), new Build("", scenario), Equal with { Doubts = ["starved"] });

    [TestCase("U-70")]
    [TestCase("U-71")]
    public async Task A_new_violation_in_any_reproduction_rejects_the_fix(string id)
    {
        await using var output = new StringWriter();
        var build = new Build(id, Verdict.Valid) { BreaksMore = true };

        var verdict = await ProveAsync(new Build("U-70", Verdict.Valid), build, Equal, output);

        Assert.That(verdict, Is.EqualTo(Verdict.Invalid));
        Assert.That($"{output}", Does.Contain("NOT PROVEN"));
    }

    [TestCase("exits: unknown key_id", "exits: the sidecar is behind", Verdict.Valid, "only approvals are missing")]
    [TestCase("runs", "exits: the sidecar is behind", Verdict.Valid, "only approvals are missing")]
    [TestCase("runs", "exits: the sidecar is behind", Verdict.Invalid, "something else broke")]
    [TestCase("runs", "exits: the sidecar is behind", Verdict.Unknown, "needs a review, and")]
    [TestCase("exits: writer-registry has no row", "runs", Verdict.Valid, "only approvals are missing")]
    public async Task The_last_line_tells_a_change_for_review_from_a_violation(
        string old, string now, Verdict scenarios, string text)
    {
        await using var output = new StringWriter();
        var trial = new LifeTrial(Life.Parse("lone, write, delete store+log"), End(old), End(now));
        var change = StepComparison.List(trial, keysBefore: null, [], new([], [])).Single();
        var report = Equal with { Differences = [ChangeText.Describe(change) with { Approval = $"{change.Line}" }] };

        var verdict = await ProveAsync(new("U-04", scenarios), new("", scenarios), report, output, "U-04");

        Assert.That(verdict, Is.EqualTo(Verdict.Invalid));
        Assert.That($"{output}".Split("NOT PROVEN")[1], Does.Contain(text));
        Assert.That($"{output}".Contains("--looser", StringComparison.Ordinal), Is.EqualTo(now == "runs"));

        static LifeOutcome End(string status) => new LifeOutcome().Add(LifeOutcome.Status, status);
    }

    [TestCase(null, "only approvals are missing")]
    [TestCase("redis-server answers []", "a reply is wrong: redis-server")]
    public async Task A_newly_refused_request_needs_only_an_approval_unless_it_is_wrong(string? wrong, string text)
    {
        await using var output = new StringWriter();
        var refused = new TwinDifference("it is refused", [], "", "", "")
        {
            Direction = Direction.Stricter,
            Approval = $"{ApprovalLine.Create(Direction.Stricter, "redis GET", ["any"], "redis: GET k", "1")}",
            Wrong = wrong,
            Severity = Severity.WrongAnswer,
        };

        await ProveAsync(
            new("U-70", Verdict.Valid), new("", Verdict.Valid), Equal with { Differences = [refused] }, output);

        Assert.That($"{output}".Split("NOT PROVEN")[1], Does.Contain(text));
    }

    [Test]
    public async Task A_scenario_whose_faults_could_not_be_made_has_not_passed()
    {
        await using var output = new StringWriter();
        var build = new Build("", Verdict.Valid) { LacksFaultOf = "start-guards" };

        await ProveAsync(new("U-06", Verdict.Valid), build, Equal, output, "U-06");

        var parts = $"{output}".ReplaceLineEndings(" ").Split("FIXED: ")[1].Split("Not tested in full: ");
        Assert.That(parts[0], Does.Contain("sidecar-matrix").And.Not.Contain("start-guards"));
        Assert.That(parts[1], Does.StartWith("start-guards (no kill"));
    }

    [TestCase(Verdict.Invalid, "something else broke")]
    [TestCase(Verdict.Valid, "interrupted")]
    public async Task A_failed_scenario_or_a_signal_ends_the_comparison_for_good(Verdict scenarios, string text)
    {
        await using var output = new StringWriter();
        using var signal = new CancellationTokenSource();
        var (build, comparisons) = (new Build("", scenarios), 0);
        var session = new ReproSession(build, output, signal.Token) { Known = Shipped };
        var proof = new FixProof(session, build, new Build("U-70", scenarios), signal.Token)
        {
            RunsBeside = true,
            Compare = async (_, _, _, end) =>
            {
                comparisons++;
                await (scenarios == Verdict.Valid ? signal.CancelAsync() : Task.CompletedTask);
                await Task.Delay(Timeout.Infinite, end).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                return Equal with { Doubts = ["it was interrupted"] };
            },
        };

        var verdict = await proof.RunAsync(Find("U-70"));

        Assert.That((verdict, comparisons), Is.EqualTo((scenarios == Verdict.Valid ? Verdict.Unknown : scenarios, 1)));
        Assert.That($"{output}".ReplaceLineEndings(" ").Split("NOT PROVEN")[1], Does.Contain(text));
    }

    [Test]
    public async Task Bugs_with_one_root_are_proved_together()
    {
        await using var output = new StringWriter();
        var report = Equal with { Differences = [new("cause", [], "", "", "") { Fixes = "U-118" }] };

        await ProveAsync(new("U-05 U-118", Verdict.Valid), new("", Verdict.Valid), report, output, "U-05");

        Assert.That($"{output}", Does.Contain("--fixed U-05,U-118").And.Contain("FIXED: "));
    }

    [TestCase(false, ExpectedResult = Verdict.Valid)]
    [TestCase(true, ExpectedResult = Verdict.Unknown)]
    public Task<Verdict> A_second_comparison_clears_a_doubt_but_no_difference(bool hasUnconfirmed) => ProveAsync(
        new("U-70", Verdict.Valid),
        new("", Verdict.Valid),
        Equal with { Doubts = ["starved"], HasUnconfirmed = hasUnconfirmed },
        next: Equal);

    [TestCase("U-97", "redis", "dense-redis")]
    [TestCase("U-71", "redis", "dense-groups")]
    [TestCase("U-07", "redis", "dense-cluster")]
    [TestCase("U-22", "s3", "dense-aws")]
    [TestCase("U-18", "admin", "member-replaced")]
    [TestCase("U-11", "admin", "follower-misses-bootstrap")]
    [TestCase("U-06", "admin", "start-guards")]
    [TestCase("U-12", "admin", "wiped-after-restart")]
    [TestCase("U-55", "admin", "rolling-upgrade")]
    public void A_proof_follows_from_the_protocol_and_the_workaround(string id, string protocol, string scenario)
    {
        var plan = ProofPlan.Create([Find(id)], Shipped);

        Assert.That(plan.Protocols, Is.EqualTo([protocol]));
        Assert.That(plan.Scenarios, Does.Contain(scenario));
        Assert.That(plan.Scenarios, Has.Exactly(protocol == "admin" ? 0 : 1).StartsWith("dense"));
    }

    [TestCase("", "PASS: a.txt")]
    [TestCase("a.txt", "FAIL: a.txt")]
    public async Task A_plain_file_passes_or_fails(string bugs, string text)
    {
        await using var output = new StringWriter();

        await new ReproSession(new Build(bugs, Verdict.Valid), output, CancellationToken.None)
            .TryOneAsync(PlainReproductions.Create("a.txt"));

        Assert.That($"{output}", Does.Contain(text).And.Not.Contain("bug"));
    }

    [Test]
    public void Every_shipped_proof_names_built_in_scenarios() => Assert.That(
        Shipped.Issues.SelectMany(issue => issue.Reproduction?.MustPass ?? []).Distinct(StringComparer.Ordinal),
        Is.SubsetOf(ScenarioCatalogue.All.Select(scenario => scenario.Name)));

    [TestCase("", false, ExpectedResult = Verdict.Valid)]
    [TestCase("C-01", false, ExpectedResult = Verdict.Invalid)]
    [TestCase("", true, ExpectedResult = Verdict.Unknown)]
    public Task<Verdict> The_table_passes_only_if_every_bug_was_tried_and_is_gone(string bugs, bool isStopped) =>
        new ReproSession(new Build(bugs, Verdict.Valid), TextWriter.Null, new CancellationToken(isStopped))
            .TryAllAsync(KnownIssueFile.ReadShipped());

    [Test]
    public async Task A_table_with_a_returned_bug_ends_with_its_source_its_command_and_its_name()
    {
        await using var output = new StringWriter();
        var session = new ReproSession(new Build("U-70", Verdict.Valid), output, CancellationToken.None)
        {
            Known = Shipped.WithFixed(["U-70", "U-03"]),
            BuildOptions = ["--node-binary", "new"],
        };

        await session.TryAllAsync([Find("U-70"), Find("U-03")]);

        Assert.That(output.ToString(), Does.Match("(?s)Look at: store/lsm_store.go.*"
            + "replay: elastickv-jepsen repro U-70 --node-binary new\n\n"
            + "FAIL: U-70 is back; 1 still there, 1 gone.\n$"));
    }

    [Test]
    public async Task A_proof_that_is_stopped_between_its_comparison_and_its_scenarios_is_unknown()
    {
        using var stop = new CancellationTokenSource();
        await using var output = new StringWriter();
        var build = new Build("", Verdict.Valid);
        var proof = new FixProof(new(build, output, stop.Token), build, new Build("U-70", Verdict.Valid), stop.Token)
        {
            Compare = async (_, _, _, _) =>
            {
                await stop.CancelAsync();
                return Equal;
            },
        };

        Assert.That(await proof.RunAsync(Find("U-70")), Is.EqualTo(Verdict.Unknown));
        Assert.That(output.ToString().ReplaceLineEndings(" "), Does.Match("NOT PROVEN: .* was not +finished"));
    }

    private static KnownIssue Find(string id) => Shipped.Issues.Single(issue => issue.Id == id);

    private static Task<Verdict> ProveAsync(
        Build old, Build build, TwinReport compared, TextWriter? output = null, string id = "U-70",
        TwinReport? next = null)
    {
        var reports = new Queue<TwinReport>([compared, next ?? compared]);
        var session = new ReproSession(build, output ?? TextWriter.Null, CancellationToken.None) { Known = Shipped };
        var proof = new FixProof(session, build, old, CancellationToken.None)
        {
            Compare = (_, _, _, _) => Task.FromResult(reports.Dequeue()),
            Project = [],
        };
        return proof.RunAsync(Find(id));
    }

    private sealed class Build(string bugs, Verdict otherwise) : IReproducer
    {
        public bool BreaksMore { get; init; }

        public string? LacksFaultOf { get; init; }

        public Task<ReproResult> ProvokeAsync(KnownIssue issue, CancellationToken stop) => Task.FromResult(
            bugs.Contains(issue.Id, StringComparison.Ordinal)
                ? new ReproResult(Verdict.Invalid, "") { IsNewViolation = BreaksMore }
                : new ReproResult(Verdict.Valid, ""));

        public Task<ReproResult> RunWithoutAsync(
            string scenario, IReadOnlyList<KnownIssue> gone, CancellationToken stop) =>
            Task.FromResult(
                new ReproResult(otherwise, "") { MissingFaults = scenario == LacksFaultOf ? ["kill"] : [] });
    }
}
