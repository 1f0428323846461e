using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Runs;

internal sealed class ShardCheckerTests
{
    [TestCase(new int[0], null, ExpectedResult = Verdict.Valid)]
    [TestCase(new[] { 2, 3 }, true, ExpectedResult = Verdict.Invalid)]
    [TestCase(new[] { 2 }, false, ExpectedResult = Verdict.Valid)]
    [TestCase(new[] { 2 }, null, ExpectedResult = Verdict.Valid)]
    public Verdict Refused_writes_are_a_violation_only_if_they_succeed_under_a_single_leader(int[] refused, bool? servedTogether) =>
        Check(RunEvent.Of(1, RunEventKind.Note, "scatter-leaders", ["n1"], new GroupsProbed([.. refused], servedTogether))).Verdict;

    [Test]
    public void A_group_that_takes_no_write_after_healing_is_a_violation()
    {
        var outage = new GroupsUnavailable([2], Seconds: 20);

        var result = Check(RunEvent.Of(1, RunEventKind.Note, "group-probe", [], outage));

        Assert.That((result.Verdict, result.Findings.Single().Kind), Is.EqualTo((Verdict.Invalid, "not-live")));
    }

    [Test]
    public void A_run_without_a_probe_lists_shards_as_not_tested() =>
        Assert.That(Check().NotTested.Select(gap => gap.Name), Is.EqualTo(["shards"]));

    private static CheckResult Check(params RunEvent[] timeline) =>
        new ShardChecker().Check(new RunRecord { History = new History([]), Timeline = [.. timeline] }, default);
}
