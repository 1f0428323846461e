using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Repro;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Cli.Tests.Repro;

[TestFixture]
internal sealed class ReproSessionTests
{
    [TestCase("U-70", "U-92 U-72", Verdict.Valid, Verdict.Valid, "--drop-known U-70,U-71,U-48 ")]
    [TestCase("U-70", "", Verdict.Unknown, Verdict.Unknown, "CI will exit with 2")]
    [TestCase("U-70", "U-70", Verdict.Valid, Verdict.Invalid, "latestCommitTSWithIter")]
    [TestCase("U-20", "", Verdict.Valid, Verdict.Unknown, "old build")]
    public async Task A_fix_needs_the_bug_in_the_old_build_only(
        string before, string after, Verdict otherwise, Verdict expected, string text)
    {
        await using var output = new StringWriter();
        var issues = KnownIssueFile.ReadShipped();

        var verdict = await new ReproSession(new Build(after, otherwise), output, CancellationToken.None)
            .ProveFixAsync(issues.Single(issue => issue.Id == "U-70"), new Build(before, otherwise), issues);

        Assert.That(verdict, Is.EqualTo(expected));
        Assert.That(output.ToString(), Does.Contain(text));
    }

    [TestCase("", false, ExpectedResult = Verdict.Valid)]
    [TestCase("C-01", false, ExpectedResult = Verdict.Invalid)]
    [TestCase("", true, ExpectedResult = Verdict.Unknown)]
    public Task<Verdict> The_table_passes_only_if_every_bug_was_tried_and_is_gone(string bugs, bool isStopped) =>
        new ReproSession(new Build(bugs, Verdict.Valid), TextWriter.Null, new CancellationToken(isStopped))
            .TryAllAsync(KnownIssueFile.ReadShipped());

    private sealed class Build(string bugs, Verdict otherwise) : IReproducer
    {
        public Task<ReproResult> ProvokeAsync(KnownIssue issue, CancellationToken stop) => Task.FromResult(
            new ReproResult(bugs.Contains(issue.Id, StringComparison.Ordinal) ? Verdict.Invalid : Verdict.Valid, ""));

        public Task<ReproResult> RunWithoutAsync(IReadOnlyList<KnownIssue> gone, CancellationToken stop) =>
            Task.FromResult(new ReproResult(otherwise, ""));
    }
}
