using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Runs;

internal sealed class StatsCheckerTests
{
    [Test]
    public void Outcomes_are_counted_by_function_and_node()
    {
        var result = Check(new HistoryBuilder().Write(1, 0, 1, node: "n1").FailedWrite(2, 2, 3, node: "n1").UnknownWrite(3, 4, 5, node: "n2").Read(1, 6, 7, node: "n2"));
        Assert.Multiple(() =>
        {
            Assert.That(result.Verdict, Is.EqualTo(Verdict.Valid));
            Assert.That(
                result.Looked.Select(entry => $"{entry.Key}={entry.Value}"),
                Is.EqualTo(new[] { "n1.fail=1", "n1.ok=1", "n2.info=1", "n2.ok=1", "operations=4", "read.ok=1", "write.fail=1", "write.info=1", "write.ok=1" }));
        });
    }

    [Test]
    public void A_run_without_a_completed_write_is_unknown() => Expect("no-writes", new HistoryBuilder().Read(1, 0, 1).UnknownWrite(1, 2, 3));

    [Test]
    public void A_run_without_a_completed_read_is_unknown() => Expect("no-reads", new HistoryBuilder().Write(1, 0, 1));

    [TestCase(1, 19, Verdict.Valid)]
    [TestCase(1, 20, Verdict.Unknown)]
    [TestCase(19, 1000, Verdict.Unknown)]
    [TestCase(20, 1000, Verdict.Valid)]
    public void A_handful_of_successes_among_very_many_failures_is_unknown(int ok, int failed, Verdict expected)
    {
        var builder = new HistoryBuilder().Read(1, 0, 1);
        for (var i = 1; i <= ok + failed; i++)
            builder = i <= ok ? builder.Write(i, 2 * i, (2 * i) + 1) : builder.FailedWrite(i, 2 * i, (2 * i) + 1);

        Assert.That(Check(builder).Verdict, Is.EqualTo(expected));
    }

    [Test]
    public void An_empty_history_reports_no_reads_and_no_writes() =>
        Assert.That(VerifiedText.Told(Check(new HistoryBuilder())).ToString(), Is.EqualTo("""
            stats Unknown
            operations 0
            no-reads at no node of no key by : No read succeeded in the whole run.
            no-writes at no node of no key by : No write succeeded in the whole run.

            """));

    private static void Expect(string kind, HistoryBuilder builder)
    {
        var result = Check(builder);
        Assert.That((result.Verdict, result.Findings.Single().Kind), Is.EqualTo((Verdict.Unknown, kind)));
    }

    private static CheckResult Check(HistoryBuilder builder) => new StatsChecker().Check(builder.ToRun(), CancellationToken.None);
}
