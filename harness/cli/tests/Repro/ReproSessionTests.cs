using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Commands;
using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Tests.Repro;

[TestFixture]
internal sealed class ReproSessionTests
{
    private static readonly KnownIssueChoice Known =
        new([Bug("X-1", "a root"), Bug("X-2", "a root"), Bug("X-3", "a root"), Bug("X-4", null)], Accepts: true);

    [TestCase("X-1 X-2 X-3 X-4", "X-3", Verdict.Valid, Verdict.Valid, "known-issue --fixed X-1,X-2\n")]
    [TestCase("X-1", "", Verdict.Valid, Verdict.Valid, "known-issue --fixed X-1\n")]
    [TestCase("X-1", "", Verdict.Unknown, Verdict.Unknown, "NOT PROVEN")]
    [TestCase("X-1", "", Verdict.Invalid, Verdict.Invalid, "NOT PROVEN")]
    [TestCase("X-1", "X-1", null, Verdict.Invalid, "Store.get")]
    [TestCase("X-4", "", null, Verdict.Unknown, "old build")]
    public async Task A_fix_needs_the_bug_in_the_old_build_only_and_then_a_pull_request(
        string before, string after, Verdict? pullRequest, Verdict expected, string text)
    {
        await using var output = new StringWriter();
        var session = new ReproSession(new Build(after), output, CancellationToken.None) { Known = Known };
        var proof = new FixProof(session, new Build(after), new Build(before), CancellationToken.None)
        {
            RunPullRequest = _ => Task.FromResult(pullRequest ?? throw new InvalidOperationException("not due")),
            Project = [],
        };

        Assert.That(await proof.RunAsync(Known.Issues[0]), Is.EqualTo(expected));
        Assert.That(output.ToString(), Does.Contain(text));
        Assert.That($"{output}".Contains("--fixed", StringComparison.Ordinal), Is.EqualTo(expected == Verdict.Valid));
    }

    [Test]
    public void The_pull_request_of_a_proof_has_its_builds_and_does_not_excuse_the_fixed_bug()
    {
        using var signals = new Signals();
        var root = CommandLine.CreateRoot(FaultCatalogue.All, signals);
        var repro = root.Parse(
            "repro X-1 --node-binary new --against old --node-env A=1 --node-env B=2 --repeat 3 --seed 5 --budget 1h");
        var fix = Known.Issues[0] with { Reproduction = new() { MustPass = ["start-guards"] } };
        var known = Known with { Listed = [fix], Sources = ["list.json"] };

        var words = ProofCampaign.ListArguments(repro, RunSubject.ProcessDriver, known, [fix], TimeSpan.FromMinutes(9));

        Assert.That(root.Parse(words).Errors, Is.Empty);
        Assert.That(words, Is.EquivalentTo((
            "campaign pull-request --node-binary=new --against=old --node-env=A=1 --node-env=B=2 --driver=process "
            + "--same-answers --known-issues=list.json --accept-known --drop-known=X-1 --scenarios=start-guards "
            + "--budget=540s").Split(' ')));
    }

    [Test]
    public async Task A_campaign_takes_a_built_in_scenario_in_addition()
    {
        var run = await CommandLineRun.OfAsync(
            "campaign", "pull-request", "--dry-run", "--driver", "process", "--scenarios", "older-sidecar");

        Assert.That(run.Output, Does.Contain("older-sidecar"), run.Error);
    }

    [TestCase("", "PASS: a.txt")]
    [TestCase("a.txt", "FAIL: a.txt")]
    public async Task A_plain_file_passes_or_fails(string bugs, string text)
    {
        await using var output = new StringWriter();

        await new ReproSession(new Build(bugs), output, CancellationToken.None)
            .TryOneAsync(PlainReproductions.Create("a.txt"));

        Assert.That($"{output}", Does.Contain(text).And.Not.Contain("bug"));
    }

    [Test]
    public void Every_shipped_proof_names_built_in_scenarios() => Assert.That(
        KnownIssueFile.ReadShipped().SelectMany(issue => issue.Reproduction?.MustPass ?? [])
            .ToHashSet(StringComparer.Ordinal),
        Is.SubsetOf(ScenarioCatalogue.All.Select(scenario => scenario.Name)));

    [TestCase("", false, ExpectedResult = Verdict.Valid)]
    [TestCase("X-4", false, ExpectedResult = Verdict.Invalid)]
    [TestCase("", true, ExpectedResult = Verdict.Unknown)]
    public Task<Verdict> The_table_passes_only_if_every_bug_was_tried_and_is_gone(string bugs, bool isStopped) =>
        new ReproSession(new Build(bugs), TextWriter.Null, new CancellationToken(isStopped)).TryAllAsync(Known.Issues);

    [Test]
    public async Task A_cluster_that_does_not_start_costs_only_its_own_result()
    {
        await using var output = new StringWriter();

        await new ReproSession(new Build("X-4") { Unstartable = "X-2" }, output, CancellationToken.None)
            .TryAllAsync(Known.Issues);

        Assert.That(
            $"{output}", Does.Contain("takes no writes").And.EndWith("1 still there, 1 did not show, 2 gone.\n"));
    }

    [Test]
    public async Task A_table_with_a_returned_bug_ends_with_its_source_its_command_and_its_name()
    {
        await using var output = new StringWriter();
        var session = new ReproSession(new Build("X-1"), output, CancellationToken.None)
        {
            Known = Known.WithFixed(["X-1", "X-4"]),
            BuildOptions = ["--node-binary", "new"],
        };

        await session.TryAllAsync([Known.Issues[0], Known.Issues[3]]);

        Assert.That(output.ToString(), Does.Match("(?s)Look at: store/get.go.*"
            + "replay: elastickv-jepsen repro X-1 --node-binary new\n\n"
            + "FAIL: X-1 is back; 1 still there, 1 gone.\n$"));
    }

    [TestCase(true, "run the same command again", "1 gone, 3 not tried.\n")]
    [TestCase(false, "known-issue --fixed X-1,X-2,X-3", "1 still there, 3 gone.\n")]
    public async Task A_batch_goes_on_from_its_stored_results_and_has_no_row_for_what_it_never_tried(
        bool isStopped, string next, string ending)
    {
        await using var output = new StringWriter();
        var session = new ReproSession(new Build("X-1 X-4"), output, new CancellationToken(isStopped))
        {
            FindStored = issue => issue.Id == "X-1" ? new(Verdict.Valid, "stored") : null,
        };

        await session.TryAllAsync(Known.Issues);

        Assert.That($"{output}".Contains("X-4", StringComparison.Ordinal), Is.Not.EqualTo(isStopped));
        Assert.That($"{output}".Replace('\n', ' '), Does.Match(next.Replace(" ", " +", StringComparison.Ordinal)));
        Assert.That($"{output}", Does.EndWith(ending));
    }

    private static KnownIssue Bug(string id, string? root) =>
        new(id, "a link") { Root = root, Source = ["store/get.go Store.get"], Scenario = "rollout-quiet" };

    private sealed class Build(string bugs) : IReproducer
    {
        public string? Unstartable { get; init; }

        public Task<ReproResult> ProvokeAsync(KnownIssue issue, CancellationToken stop) => issue.Id == Unstartable
            ? throw new ClusterException("the cluster takes no writes")
            : Task.FromResult(new ReproResult(
                bugs.Contains(issue.Id, StringComparison.Ordinal) ? Verdict.Invalid : Verdict.Valid, ""));
    }
}
