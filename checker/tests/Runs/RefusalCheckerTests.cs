using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Runs;

internal sealed class RefusalCheckerTests
{
    [TestCase(StartReason.WipedSidecar)]
    [TestCase(StartReason.OlderSidecar)]
    public void A_node_that_refuses_with_a_tampered_sidecar_is_right(string reason)
    {
        var result = Check(Tampered(reason), Start(reason, "refused: exit 1: raft_applied_index is behind"), Start(StartReason.RebuiltSidecar, "ready"));

        Assert.Multiple(() =>
        {
            Assert.That(result.Verdict, Is.EqualTo(Verdict.Valid));
            Assert.That(result.Looked["refusals"], Is.EqualTo(1));
        });
    }

    [TestCase(StartReason.WipedSidecar, "its sidecar removed")]
    [TestCase(StartReason.OlderSidecar, "an older sidecar")]
    public void Starting_with_tampered_files_is_a_violation(string reason, string said)
    {
        var result = Check(Tampered(reason), Start(reason, "ready"));

        Assert.Multiple(() =>
        {
            Assert.That(result.Verdict, Is.EqualTo(Verdict.Invalid));
            Assert.That(result.Findings.Single().Kind, Is.EqualTo("started-in-spite"));
            Assert.That(result.Findings.Single().Message, Does.StartWith("n2 started with " + said));
            Assert.That(result.Findings.Single().Node, Is.EqualTo("n2"));
        });
    }

    [TestCase("with mode 0644", ExpectedResult = Verdict.Valid)]
    [TestCase("with its index at 0", ExpectedResult = Verdict.Invalid)]
    public Verdict A_sidecar_need_not_be_refused_for_its_mode(string way) => Check(
        Tampered(StartReason.ForgedSidecar) with { Detail = way }, Start(StartReason.ForgedSidecar, "ready")).Verdict;

    [Test]
    public void The_finding_names_the_kind_of_tampering()
    {
        var result = Check(Tampered(StartReason.WrongKek) with { Detail = "31 bytes" }, Start(StartReason.WrongKek, "ready"));

        Assert.That(result.Findings.Single().Message, Does.Contain("n2 started").And.Contain("KEK file (31 bytes)"));
    }

    [Test]
    public void A_node_that_refuses_and_changes_its_sidecar_is_a_violation()
    {
        var result = Check(Start(StartReason.WrongKek, "refused: exit 1: no"), new RunEvent(1, RunEventKind.Note, RunNote.ChangedByRefusal, ["n2"], null));

        Assert.That(result.Findings.Single().Kind, Is.EqualTo("changed-by-refusal"));
    }

    [Test]
    public void A_node_that_hangs_where_it_must_refuse_is_a_violation()
    {
        var result = Check(Tampered(StartReason.WrongKek) with { Detail = "a pipe that nobody writes to" }, Start(StartReason.WrongKek, StartOutcome.Silent));

        Assert.That((result.Verdict, result.Findings.Single().Kind), Is.EqualTo((Verdict.Invalid, "hung-in-spite")));
        Assert.That(result.Findings.Single().Message, Does.Contain("KEK file (a pipe"));
    }

    [Test]
    public void A_node_with_a_kill_switch_may_exit_before_serving() =>
        Assert.That(Check(Start(StartReason.KillSwitch, "refused: exit 137: "), Start(StartReason.Restart, "ready")).Verdict, Is.EqualTo(Verdict.Valid));

    [TestCase(StartReason.Restart)]
    [TestCase(StartReason.RebuiltSidecar)]
    public void A_node_that_refuses_without_cause_is_a_violation(string reason) =>
        Assert.That(Check(Start(reason, "refused: exit 1: no")).Findings.Single().Kind, Is.EqualTo("refused-without-cause"));

    [Test]
    public void An_unexpected_exit_is_a_violation()
    {
        var result = Check(Start(StartReason.First, "ready"), new RunEvent(3_000_000_000, RunEventKind.NodeExit, "unrequested", ["n3"], "exit 1: halting apply"));

        Assert.Multiple(() =>
        {
            Assert.That(result.Verdict, Is.EqualTo(Verdict.Invalid));
            Assert.That(result.Findings.Single().Message, Is.EqualTo("n3 exited unexpectedly at 3.0 s: exit 1: halting apply"));
        });
    }

    [Test]
    public void A_node_killed_externally_makes_the_verdict_unknown()
    {
        var result = Check(Start(StartReason.First, "ready"), new RunEvent(3_000_000_000, RunEventKind.NodeExit, "unrequested", ["n3"], "exit 137: "));

        Assert.That((result.Verdict, result.Findings.Single().Kind, result.Findings.Single().Node), Is.EqualTo((Verdict.Unknown, "killed", "n3")));
    }

    [TestCase("exit 137: ")]
    [TestCase("exit 255: ")]
    public void An_exit_caused_by_a_host_failure_is_valid(string exit) => Assert.That(
        Check(Start(StartReason.First, "ready"), new RunEvent(3_000_000_000, RunEventKind.NodeExit, ExitReason.Host, ["n3"], exit), Start(StartReason.Restart, "ready")).Verdict,
        Is.EqualTo(Verdict.Valid));

    [Test]
    public void A_node_with_a_corrupted_disk_may_refuse_to_start_or_exit() => Assert.That(
        Check(Start(StartReason.SpoiltDisk, "refused: exit 1: entries were lost"), new RunEvent(3_000_000_000, RunEventKind.NodeExit, ExitReason.Excused, ["n2"], "exit 1: no space left")).Verdict,
        Is.EqualTo(Verdict.Valid));

    [TestCase("key-service-outage", 3, "exit 1: kek-unwrap rotation DEK", ExpectedResult = Verdict.Valid)]
    [TestCase("key-service-outage", 5, "exit 1: kek-unwrap rotation DEK", ExpectedResult = Verdict.Invalid)]
    [TestCase("key-service-outage", 3, "exit 2: panic: nil map", ExpectedResult = Verdict.Invalid)]
    [TestCase("disk-full", 3, "exit 2: panic: no space left", ExpectedResult = Verdict.Valid)]
    [TestCase("disk-full", 5, "exit 2: panic: no space left", ExpectedResult = Verdict.Invalid)]
    public Verdict A_fault_excuses_its_own_kind_of_exit_while_it_lasts(string fault, long second, string exit) => Check(
        Start(StartReason.First, "ready"),
        new(2_000_000_000, RunEventKind.FaultBegin, fault, ["n2"], null),
        new(4_000_000_000, RunEventKind.FaultEnd, fault, ["n2"], null),
        new(second * 1_000_000_000, RunEventKind.NodeExit, ExitReason.Excused, ["n2"], exit)).Verdict;

    [Test]
    public void Tampering_without_a_later_start_makes_the_verdict_unknown() =>
        Assert.That(Check(Start(StartReason.First, "ready"), Tampered(StartReason.WipedSidecar)).Verdict, Is.EqualTo(Verdict.Unknown));

    [Test]
    public void A_start_that_neither_responds_nor_exits_makes_the_verdict_unknown() =>
        Assert.That(Check(Start(StartReason.Restart, StartOutcome.Silent)).Verdict, Is.EqualTo(Verdict.Unknown));

    [Test]
    public void A_run_without_any_node_start_is_unknown() => Assert.That(Check().Verdict, Is.EqualTo(Verdict.Unknown));

    [Test]
    public void Violations_are_listed_before_inconclusive_findings() =>
        Assert.That(VerifiedText.Told(Check(Everything())).ToString(), Is.EqualTo("""
            refusals Invalid
            deaths 2, refusals 1, starts 4, tampered-starts 2
            started-in-spite at n2 of no key by : n2 started with a modified sidecar at 1.0 s, but should have refused to start.
            hung-in-spite at n2 of no key by : n2 hung when it was started with missing flags at 1.0 s: it should have refused to start, but neither exited nor served.
            refused-without-cause at n2 of no key by : n2 refused to start at 1.0 s (start reason: restart): exit 1: no
            changed-by-refusal at n1 of no key by : n1 refused to start at 2.0 s, but still modified its sidecar.
            died at n1 of no key by : n1 exited unexpectedly at 3.0 s: exit 2: panic
            silent-start at n2 of no key by : n2 neither responded nor exited when it was started at 1.0 s.
            killed at n3 of no key by : n3 was killed at 4.0 s, but not by this suite: check whether the machine ran out of memory.
            no-control at no node of no key by : A node was tampered with (wrong-kek), but no later start shows how it reacted.

            """));

    [Test]
    public void Events_without_a_node_are_still_checked() =>
        Assert.That(Check([.. Everything().Select(happened => happened with { Nodes = [] })]).Findings.Select(finding => finding.Node), Is.EqualTo(new string?[8]));

    [Test]
    public void The_last_tampering_with_the_node_until_its_start_is_named()
    {
        var start = Start(StartReason.WrongKek, "ready");
        var other = Tampered(StartReason.WrongKek) with { Time = start.Time, Detail = "other" };

        var result = Check(other with { Time = 0 }, other with { Detail = "this" }, other with { Nodes = ["n1"] }, start, other with { Time = start.Time + 1 });

        Assert.That(result.Findings.Single().Message, Does.Contain("(this)"));
    }

    [Test]
    public void An_empty_timeline_reports_that_no_node_started() =>
        Assert.That(Check().Findings.Select(finding => (finding.Kind, finding.Message)), Is.EqualTo(new[] { ("no-starts", "The timeline records no node start.") }));

    [Test]
    public void An_unresponsive_start_stays_inconclusive_next_to_a_violation() => Assert.That(
        Check(Start(StartReason.Restart, StartOutcome.Silent), Start(StartReason.WipedSidecar, StartOutcome.Ready)).Findings.Select(finding => finding.IsDoubt), Is.EqualTo([false, true]));

    private static RunEvent[] Everything() =>
    [
        Tampered(StartReason.WrongKek),
        Start(StartReason.ForgedSidecar, StartOutcome.Ready),
        Start(StartReason.DroppedFlags, StartOutcome.Silent),
        Start(StartReason.Restart, "refused: exit 1: no"),
        Start(StartReason.Restart, StartOutcome.Silent),
        new(2_000_000_000, RunEventKind.Note, RunNote.ChangedByRefusal, ["n1"], null),
        new(3_000_000_000, RunEventKind.NodeExit, ExitReason.Itself, ["n1"], "exit 2: panic"),
        new(4_000_000_000, RunEventKind.NodeExit, ExitReason.Itself, ["n3"], "exit 137: "),
    ];

    private static CheckResult Check(params RunEvent[] timeline) =>
        new RefusalChecker().Check(new RunRecord { History = new History([]), Timeline = [.. timeline] }, CancellationToken.None);

    private static RunEvent Start(string reason, string outcome) => new(1_000_000_000, RunEventKind.NodeStart, reason, ["n2"], outcome);

    private static RunEvent Tampered(string reason) => new(0, RunEventKind.Tampered, reason, ["n2"], null);
}
