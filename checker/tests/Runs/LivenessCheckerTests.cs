using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Runs;

internal sealed class LivenessCheckerTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromMicroseconds(1);

    [Test]
    public void A_write_through_every_node_in_time_is_valid() =>
        Expect(Verdict.Valid, null, Run().Write(1, 110, 1100, node: "n1").Write(2, 120, 130, node: "n2"));

    [Test]
    public void A_node_that_never_acknowledges_is_not_live()
    {
        var result = Check(Run().Write(1, 110, 120, node: "n1").UnknownWrite(2, 120, 1200, node: "n2"));
        Assert.That((result.Verdict, result.Findings.Single().Kind, result.Findings.Single().Node), Is.EqualTo((Verdict.Invalid, "not-live", "n2")));
    }

    [Test]
    public void A_node_that_acknowledges_too_late_is_not_live() =>
        Expect(Verdict.Invalid, "not-live", Run().Write(1, 110, 120, node: "n1").Write(2, 120, 1101, node: "n2"));

    [Test]
    public void Writes_before_healing_do_not_count() =>
        Expect(Verdict.Unknown, "not-tried", Run().Write(1, 10, 20, node: "n1").Write(2, 110, 120, node: "n2"));

    [Test]
    public void Attempts_that_end_before_the_timeout_are_inconclusive() =>
        Expect(Verdict.Unknown, "not-tried", Run().Write(1, 110, 120, node: "n1").FailedWrite(2, 120, 130, node: "n2"));

    [Test]
    public void Without_a_quorum_nodes_are_not_live_even_before_the_timeout()
    {
        var run = Run().FailedWrite(1, 110, 120, node: "n1").FailedWrite(2, 120, 130, node: "n2").ToRun();
        var few = new RunEvent(101, RunEventKind.Note, RunNote.NoMajority, [], "of 2 nodes 1 ran");

        var result = new LivenessChecker(Limit).Check(run with { Timeline = [.. run.Timeline, few] }, CancellationToken.None);

        Assert.That(result.Findings.Select(finding => (finding.Kind, finding.Node)), Is.EqualTo(new[] { ("not-live", "n1"), ("not-live", "n2") }));
    }

    [Test]
    public void A_first_attempt_after_the_timeout_is_inconclusive() =>
        Expect(Verdict.Unknown, "not-tried", Run().Write(1, 110, 120, node: "n1").Write(2, 1110, 1120, node: "n2"));

    [TestCase(true, true, Verdict.Valid)]
    [TestCase(true, false, Verdict.Invalid)]
    [TestCase(false, true, Verdict.Invalid)]
    public void Without_forwarding_a_read_through_the_node_and_a_write_through_any_suffice(bool written, bool read, Verdict verdict)
    {
        var builder = written ? Run().Write(1, 110, 120, node: "n1") : Run().FailedWrite(1, 110, 1200, node: "n1");
        var run = builder.Read(1, 130, read ? 140 : 1300, node: "n2").ToRun();
        var setUp = new ClientsSetUp(ImmutableSortedDictionary<string, SetupResult>.Empty) { WritesGoToLeader = true };
        run = run with { Timeline = [RunEvent.Of(0, RunEventKind.Note, ClientsSetUp.Note, [], setUp), .. run.Timeline] };

        Assert.That(new LivenessChecker(Limit).Check(run, CancellationToken.None).Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void A_run_without_healing_is_unknown() => Expect(Verdict.Unknown, "not-healed", new HistoryBuilder().Nodes("n1").Write(1, 0, 1, node: "n1"));

    [Test]
    public void A_run_without_nodes_is_unknown() => Expect(Verdict.Unknown, "no-nodes", new HistoryBuilder().At(1, RunEventKind.Healed));

    [Test]
    public void Each_finding_describes_the_write_attempts_through_its_node()
    {
        const long Second = 1_000_000_000;
        var run = new HistoryBuilder().Nodes("quick", "late", "never", "idle", "after", "before").At(Second, RunEventKind.Healed)
            .Write(1, Second, Second + 1, node: "quick").Write(2, 8 * Second, 9 * Second, node: "quick")
            .FailedWrite(3, Second + 2, Second + 3, node: "late").Write(4, 4 * Second, 5 * Second, node: "late")
            .FailedWrite(5, Second + 4, 3 * Second, node: "never").FailedWrite(6, Second + 5, Second + 6, node: "never")
            .Read(1, 2 * Second, 3 * Second, node: "idle")
            .FailedWrite(7, 3 * Second, 4 * Second, node: "after")
            .FailedWrite(8, 2 * Second, (3 * Second) - 1, node: "before");

        Assert.That(VerifiedText.Told(new LivenessChecker(TimeSpan.FromSeconds(2)).Check(run.ToRun(), CancellationToken.None)).ToString(), Is.EqualTo("""
            live Invalid
            nodes 6, slowest-ms 4000, tries 8
            not-live at late of no key by 2: late acknowledged no write within 2 s after all faults were healed (2 attempts; the first success came after 4.0 s).
            not-live at never of no key by 4: never acknowledged no write within 2 s after all faults were healed (2 attempts; none succeeded).
            not-tried at idle of no key by : No write was attempted through idle after all faults were healed.
            not-tried at after of no key by : No write was attempted through after within the 2 s limit.
            not-tried at before of no key by : Write attempts through before ended before the 2 s limit.

            """));
    }

    [Test]
    public void A_run_that_cannot_be_checked_reports_the_reason()
    {
        HistoryBuilder[] runs = [new(), Run().Nodes(), Run().Write(1, 1, 0)];

        Assert.That(runs.SelectMany(run => Check(run).Findings).Select(finding => $"{finding.Kind}: {finding.Message}"), Is.EqualTo(new[]
        {
            "not-healed: The run ended before all faults were healed, so liveness was not checked.",
            "no-nodes: The run lists no nodes that should serve requests.",
            "malformed-history: operation 0: process 0 completes an operation that it did not invoke",
        }));
    }

    [TestCase(RunNote.NoMajority, "n1 acknowledged no write after all faults were healed: of 3 nodes 1 ran.")]
    [TestCase(RunNote.Commit, "Write attempts through n1 ended before the 0.333 s limit.")]
    public void An_attempt_that_never_completed_is_a_violation_only_without_a_majority(string note, string message)
    {
        var run = Run().Nodes("n1").Write(1, 110, 120, node: "n1").ToRun();
        run = run with { History = new History([run.History[0]]), Timeline = [.. run.Timeline, new(101, RunEventKind.Note, note, [], "of 3 nodes 1 ran")] };

        Assert.That(new LivenessChecker(TimeSpan.FromSeconds(1) / 3).Check(run, CancellationToken.None).Findings.Single().Message, Is.EqualTo(message));
    }

    [TestCase("n1", "not-live")]
    [TestCase("n2", "not-tried")]
    public void Attempts_may_end_early_only_at_a_node_that_is_still_down(string down, string kind)
    {
        var run = Run().Nodes("n1").UnknownWrite(1, 110, 120, node: "n1").ToRun();
        run = run with { Timeline = [.. run.Timeline, new(121, RunEventKind.Note, RunNote.StillDown, [down], "down")] };

        Assert.That(new LivenessChecker(Limit).Check(run, CancellationToken.None).Findings.Single().Kind, Is.EqualTo(kind));
    }

    [Test]
    public void An_untried_node_stays_inconclusive_next_to_a_violation() => Assert.That(
        Check(Run().UnknownWrite(1, 120, 1200, node: "n1")).Findings.Select(finding => (finding.Node, finding.IsDoubt)), Is.EqualTo([("n1", false), ("n2", true)]));

    [TestCase(1.2, 0.1, Verdict.Unknown)]
    [TestCase(1.0, 0.1, Verdict.Invalid)]
    [TestCase(1.2, 0.9, Verdict.Invalid)]
    public void An_outage_proves_nothing_if_others_overloaded_the_machine(double seconds, double own, Verdict verdict)
    {
        var run = Run().Write(1, 110, 120, node: "n1").UnknownWrite(2, 120, 1200, node: "n2").ToRun();
        run = run with { Load = [new(0, (long)(seconds * 1e9), Cpu: 0.99, Disk: 0, own)] };

        Assert.That(new LivenessChecker(Limit).Check(run, CancellationToken.None).Verdict, Is.EqualTo(verdict));
    }

    private static HistoryBuilder Run() => new HistoryBuilder().Nodes("n1", "n2").At(100, RunEventKind.Healed);

    private static CheckResult Check(HistoryBuilder builder) => new LivenessChecker(Limit).Check(builder.ToRun(), CancellationToken.None);

    private static void Expect(Verdict verdict, string? kind, HistoryBuilder builder)
    {
        var result = Check(builder);
        Assert.That((result.Verdict, result.Findings.FirstOrDefault()?.Kind), Is.EqualTo((verdict, kind)));
    }
}
