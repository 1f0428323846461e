using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.KnownIssues;
using Elastickv.Jepsen.Cli.Repro;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Tests.Repro;

[TestFixture]
internal sealed class ReproSessionTests
{
    private static readonly KnownIssueChoice Shipped =
        new(KnownIssueFile.ReadShipped(), Accepts: true) { Sources = [KnownIssueFile.Shipped] };

    [TestCase("U-70 U-71 U-92", "U-92 U-72", Verdict.Valid, Verdict.Valid, "known-issue --fixed U-70,U-71\n")]
    [TestCase("U-70", "", Verdict.Unknown, Verdict.Unknown, "NOT PROVEN")]
    [TestCase("U-70", "", Verdict.Invalid, Verdict.Invalid, "NOT PROVEN")]
    [TestCase("U-70", "U-70", Verdict.Valid, Verdict.Invalid, "latestCommitTSWithIter")]
    [TestCase("U-20", "", Verdict.Valid, Verdict.Unknown, "old build")]
    public async Task A_fix_needs_the_bug_in_the_old_build_only(
        string before, string after, Verdict otherwise, Verdict expected, string text)
    {
        await using var output = new StringWriter();
        var session = new ReproSession(new Build(after, otherwise), output, CancellationToken.None)
        {
            Known = Shipped,
            Project = [],
        };

        var verdict = await session.ProveFixAsync(Find("U-70"), new Build(before, otherwise));

        Assert.That(verdict, Is.EqualTo(expected));
        Assert.That(output.ToString(), Does.Contain(text));
        Assert.That($"{output}".Contains("--fixed", StringComparison.Ordinal), Is.EqualTo(expected == Verdict.Valid));
    }

    [TestCase("U-93", ExpectedResult = "dense-redis")]
    [TestCase("U-71", ExpectedResult = "dense-groups")]
    [TestCase("U-22", ExpectedResult = "s3-requests dense-aws")]
    [TestCase("U-04", ExpectedResult = "older-sidecar start-guards dense-cluster")]
    public string A_proof_ends_with_the_scenarios_of_the_changed_code(string id) =>
        string.Join(' ', FixScenarios.List(Find(id), new ReproFiles(Shipped)));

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

    private static KnownIssue Find(string id) => Shipped.Issues.Single(issue => issue.Id == id);

    private sealed class Build(string bugs, Verdict otherwise) : IReproducer
    {
        public Task<ReproResult> ProvokeAsync(KnownIssue issue, CancellationToken stop) => Task.FromResult(
            new ReproResult(bugs.Contains(issue.Id, StringComparison.Ordinal) ? Verdict.Invalid : Verdict.Valid, ""));

        public Task<ReproResult> RunWithoutAsync(
            string scenario, IReadOnlyList<KnownIssue> gone, CancellationToken stop) =>
            Task.FromResult(new ReproResult(otherwise, ""));
    }
}
