using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Runs;

/// <summary>The checks of availability and progress, on each side of their limits.</summary>
internal sealed class ServiceLimitsTests
{
    [TestCase("read n1 {0} {0} Lost", 4, 1, "")]
    [TestCase("read n1 {0} {0} Lost", 5, 1, "unexplained-requests?")]
    [TestCase("read n1 {0} {0} Lost", 9, 0.25, "")]
    [TestCase("read n1 {0} {0} Lost", 10, 0.25, "unavailable")]
    [TestCase("read n1 {0} {1}", 19, 1, "")]
    [TestCase("read n1 {0} {1}", 20, 1, "unexplained-requests?")]
    [TestCase("read n1 {0} {1} TimedOut; load 1/0/0 {0} {1}", 20, 0, "starved?")]
    [TestCase("read n3 {0} {0} ERR new; kill n3 {0} {1}", 20, 1, "")]
    public void Failures_without_a_reason_are_counted(string clause, int count, double step, string kinds) =>
        Check(new AvailabilityChecker(ClientRequest.Of), RunScript.Repeat(clause, count, step: step))
            .AssertKinds(kinds);

    [TestCase(19, "")]
    [TestCase(20, "mostly-refused?")]
    public void Allowed_rejections_must_not_make_up_nearly_all_requests(int count, string kinds) =>
        Check(new AvailabilityChecker(ClientRequest.Of), RunScript.Repeat("write n1 {0} {0} GivenUp", count))
            .AssertKinds(kinds);

    [TestCase(14, 2)]
    [TestCase(15, 1)]
    [TestCase(17, 0)]
    public void Five_quiet_seconds_must_follow_an_election_and_the_cutover(int end, int untested)
    {
        var result = Check(
            new AvailabilityChecker(ClientRequest.Of),
            $"LeaderElected n2 10; phase phase2 12; end - {end}; {RunScript.Repeat("read n1 {0}", 30, from: 0)}");

        Assert.That(result.NotTested, Has.Length.EqualTo(untested));
        result.NotTested.Select(one => $"{one}").Append(string.Join(' ', result.Looked)).AssertSnapshot();
    }

    [TestCase(1, "", "")]
    [TestCase(9, "", "")]
    [TestCase(10, "", "writes-keep-failing")]
    [TestCase(10, "write n2 30", "writes-keep-failing")]
    [TestCase(10, "write n2 10.5", "keeps-failing")]
    [TestCase(20, "write n2 19", "keeps-failing")]
    [TestCase(20, "write n2 18", "writes-keep-failing")]
    public void An_outage_is_ten_failed_writes_without_a_success(int count, string other, string kinds) =>
        Check(new PersistentErrorChecker(), $"{RunScript.Repeat("write n1 {0} {0} ERR new", count)}; {other}")
            .AssertKinds(kinds);

    [TestCase("behind n3 10 23", "")]
    [TestCase("behind n3 10 24", "replica-stalled")]
    [TestCase("heal - 5; exit n1 6 6 x; exit n2 6 6 x; behind n3 10 40", "not-caught-up?")]
    [TestCase("heal - 5; exit n1 30 30 x; exit n2 30 30 x; behind n3 10 40", "replica-stalled")]
    [TestCase("kill n3 1 121; behind n3 130 185", "not-caught-up?")]
    [TestCase("applied n1 9 9 n1,n2; applied n2 9 9 n1,n2; applied n3 9", "")]
    [TestCase("applied n1 9 9 n1; applied n2 9 9 n1,n2; applied n3 9 9 n1,n2", "members-differ")]
    public void Replicas_must_make_progress_and_agree_on_the_members(string script, string kinds) =>
        Check(new ProgressChecker(), script).AssertKinds(kinds);

    private static CheckResult Check(IChecker checker, string script) =>
        checker.Check(RunScript.Parse($"LeaderFound n1 0; {script}"), CancellationToken.None);
}
