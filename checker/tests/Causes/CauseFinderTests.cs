using System.Collections.Immutable;
using System.Text;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Causes;

[TestFixture]
internal sealed class CauseFinderTests
{
    private const long Second = 1_000_000_000;

    [Test]
    public void Findings_on_one_key_are_grouped_under_the_strongest_failure_mode()
    {
        var causes = Find(
            new("stale-read", "r1 went back") { Key = "r1", Time = 9 * Second },
            new("lost-write", "r1 is lost") { Key = "r1", Time = 40 * Second },
            new("value-twice", "r1 stands twice") { Key = "r1", Time = 8 * Second },
            new("value-twice", "r2 stands twice") { Key = "r2", Time = 12 * Second },
            new("stale-read", "r3 went back") { Key = "r3", Time = 7 * Second });

        Assert.That(causes.Select(cause => (cause.Mechanism, cause.Findings)), Is.EqualTo(new[] { ("stale-read", 1), ("write-twice", 4) }));
        Assert.That(causes[1].Keys, Is.EqualTo(new[] { "r1", "r2" }));
        Assert.That(causes[1].First.Message, Is.EqualTo("r1 stands twice"));
    }

    [Test]
    public void A_cause_names_the_faults_that_preceded_its_first_finding()
    {
        Assert.That(Find(new Finding("stale-read", "") { Key = "r1", Time = 6 * Second })[0].After, Is.EqualTo("reset n2 (since 5.0 s) and bootstrap (over at 3.0 s)"));
        Assert.That(Find(new Finding("stale-read", "") { Key = "r1", Time = 9 * Second })[0].After, Is.EqualTo("reset n2 (over at 7.0 s) and bootstrap (over at 3.0 s)"));
        Assert.That(Find(new Finding("stale-read", "") { Key = "r1", Time = Second })[0].After, Is.Null);
    }

    [Test]
    public void A_cause_takes_its_time_from_the_operation_that_completes_the_proof()
    {
        Assert.That(Find(new Finding("stale-read", "") { Key = "r1", Operations = [0, 2, 1] })[0].Time, Is.EqualTo(6 * Second));
    }

    [TestCase("n2", "node-behind")]
    [TestCase("n3", "stale-read")]
    public void A_node_that_alone_serves_older_values_is_behind(string node, string mechanism)
    {
        var cause = Find(new("stale-read", "") { Key = "r1", Node = "n2" }, new("stale-read", "") { Key = "r2", Node = "n2" }, new("stale-read", "") { Key = "r3", Node = node }).Single();

        Assert.That(cause.Mechanism, Is.EqualTo(mechanism));
    }

    [Test]
    public void Diverged_replicas_explain_client_anomalies_but_not_duplicate_or_lost_writes()
    {
        var causes = Find(
            new("stale-read", "r1 went back") { Key = "r1", Time = 9 * Second },
            new("not-linearizable", "no order") { Key = "s4", Time = 7 * Second },
            new("gone-before-end", "e2 was gone") { Key = "e2", Time = 8 * Second },
            new("value-twice", "r2 stands twice") { Key = "r2", Time = 12 * Second },
            new("lost-write", "r5 is lost") { Key = "r5", Time = 13 * Second },
            new("canary-leak", "r3 in clear"),
            new("replica-differs", "the row of r1 is on n3, but not on n1") { Node = "n3" });

        Assert.That(causes.Select(cause => (cause.Mechanism, cause.Findings)), Is.EqualTo(new[] { ("replicas-differ", 4), ("write-twice", 1), ("write-lost", 1), ("cleartext", 1) }));
        Assert.That((causes[0].First.Message, causes[0].Time), Is.EqualTo(("the row of r1 is on n3, but not on n1", 7 * Second)));
    }

    [TestCase("G-single-item-realtime", "not-atomic")]
    [TestCase("G1a", "failed-write-applied")]
    [TestCase("duplicate-elements", "write-twice")]
    [TestCase("garbage-read", "future-value")]
    public void Transaction_anomalies_map_to_a_failure_mode(string kind, string mechanism) =>
        Assert.That(Find(new Finding(kind, "") { Key = "l1" }).Single().Mechanism, Is.EqualTo(mechanism));

    [Test]
    public void Startup_refusals_with_the_same_error_are_one_cause_that_includes_the_outage()
    {
        var causes = Find(
            new("refused-without-cause", "n1 at 26.7 s: requested index 934 is unavailable") { Node = "n1", Time = 26 * Second },
            new("refused-without-cause", "n2 at 30.7 s: requested index 1502 is unavailable") { Node = "n2", Time = 30 * Second },
            new("not-live", "n3 does not serve") { Node = "n3" },
            new("not-read", "r4 was not read") { Key = "r4" });

        Assert.That(causes.Single().Mechanism, Is.EqualTo("node-refused"));
        Assert.That(causes.Single().Findings, Is.EqualTo(4));
        Assert.That(causes.Single().Nodes, Is.EqualTo(new[] { "n1", "n2" }));
        Assert.That(causes.Single().Keys, Is.Empty);
    }

    [Test]
    public void A_halt_an_exit_and_a_startup_refusal_with_the_same_error_are_one_cause()
    {
        const string Words = "raft envelope unwrap failed; halting apply: encryption: envelope shorter than header+tag: 9 bytes, want at least 34";

        var cause = FindWith(
            [("n2", $"2026/12/01 16:24:56 {Words}\n")],
            new(
                "refused-without-cause",
                $"refused to start n2 at 58.9 s (start reason: restart): exit 1: 2026/12/01 16:25:49 {Words}")
            { Node = "n2", Time = 58 * Second, Variant = ErrorSignature.Of(Words) },
            new(
                "died",
                $"n2 exited unexpectedly at 57.4 s: exit 1: 2026/12/01 16:25:48 failed to serve: raft group 1 engine stopped: {Words}")
            {
                Node = "n2",
                Time = 57 * Second,
                Variant = ErrorSignature.Of($"failed to serve: raft group 1 engine stopped: {Words}")
            },
            new("not-live", "n2 does not serve") { Node = "n2" }).Single();

        Assert.That((cause.Mechanism, cause.Findings, cause.Time), Is.EqualTo(("node-refused", 3, 57 * Second)));
    }

    [Test]
    public void Different_error_signatures_are_different_causes()
    {
        var causes = Find(
            new("died", "n1 ended: panic: nil") { Node = "n1", Variant = "panic: nil" },
            new("died", "n2 ended: out of memory") { Node = "n2" });

        Assert.That(causes, Has.Length.EqualTo(2));
    }

    [Test]
    public void One_dead_node_does_not_explain_the_outage_of_another()
    {
        var causes = Find(new("died", "n1 ended") { Node = "n1" }, new("not-live", "n1 does not serve") { Node = "n1" }, new("not-live", "n3 does not serve") { Node = "n3" });

        Assert.That(causes.Select(cause => (cause.Mechanism, cause.Findings)), Is.EquivalentTo(new[] { ("node-died", 2), ("not-serving", 1) }));
    }

    [Test]
    public void A_halted_node_that_keeps_running_gets_its_cause_from_its_log()
    {
        const string Log = "2026/12/01 16:24:56 Found 0 WALs\n2026/12/01 16:24:58 ERROR halting apply err=\"unknown key_id\\n(1) stack\"\n2026/12/01 16:24:59 panic: later\n";

        var cause = FindWith([("n3", Log), ("n1", "all is well\n")], new Finding("not-live", "n3 does not serve") { Node = "n3" }).Single();

        Assert.That(cause.Mechanism, Is.EqualTo("node-halted"));
        Assert.That(cause.First.Message, Does.EndWith("ERROR halting apply err=\"unknown key_id"));
        Assert.That(cause.Findings, Is.EqualTo(1), "the line of the log is no finding");
        Assert.That(cause.Time, Is.EqualTo(3 * Second), "it was started after one second, and halted two seconds later");
    }

    [Test]
    public void An_old_error_in_the_log_of_a_serving_node_is_not_a_cause()
    {
        Assert.That(FindWith([("n3", "panic: recovered\n")], new Finding("stale-read", "") { Key = "r1" }).Select(cause => cause.Mechanism), Is.EqualTo(new[] { "stale-read" }));
    }

    [Test]
    public void Inconclusive_findings_are_causes_only_when_there_is_no_violation()
    {
        var doubt = new CheckResult("b", Verdict.Unknown, [new Finding("no-keys", "no sidecar") { IsDoubt = true }], ImmutableSortedDictionary<string, long>.Empty);
        var proof = new CheckResult("a", Verdict.Invalid, [new Finding("canary-leak", "r1 in clear")], ImmutableSortedDictionary<string, long>.Empty);

        Assert.That(CauseFinder.Find(Run([]), [doubt]).Select(cause => cause.Mechanism), Is.EqualTo(new[] { "no-keys" }));
        Assert.That(CauseFinder.Find(Run([]), [doubt, proof]).Select(cause => cause.Mechanism), Is.EqualTo(new[] { "cleartext" }));
    }

    [Test]
    public void An_inconclusive_finding_is_counted_under_a_violation_of_its_kind_or_dropped()
    {
        var causes = Find(new("canary-leak", ""), new("canary-leak", "") { IsDoubt = true }, new("no-keys", "") { IsDoubt = true });
        Assert.That(causes.Select(cause => (cause.Mechanism, cause.Findings)), Is.EqualTo(new[] { ("cleartext", 2) }));
    }

    [Test]
    public void A_halt_is_reported_even_if_its_node_has_only_an_inconclusive_finding()
    {
        var causes = FindWith([("n3", "panic: nil\n")], new("not-read", "") { Node = "n3", IsDoubt = true }, new("canary-leak", ""));
        Assert.That(causes.Select(cause => cause.Mechanism), Is.EquivalentTo(new[] { "cleartext", "node-halted" }));
    }

    [Test]
    public void Without_a_quorum_a_node_outage_is_still_attributed_to_its_own_exit()
    {
        var causes = Find(
            new("died", "panic") { Node = "n1", Variant = "panic" },
            new("died", "out of memory") { Node = "n2" },
            new("not-live", "") { Node = "n2" });
        Assert.That(causes.Select(cause => (cause.First.Node, cause.Findings)), Is.EqualTo(new[] { ("n1", 1), ("n2", 2) }));
    }

    [Test]
    public void Two_stale_keys_on_one_node_are_not_enough_to_report_a_lagging_node() =>
        Assert.That(Find(new("stale", "") { Key = "r1", Node = "n2" }, new("stale", "") { Key = "r2", Node = "n2" }).Single().Mechanism, Is.EqualTo("stale-read"));

    [Test]
    public void An_anomaly_without_a_key_is_classified() => Assert.That(Find(new Finding("G0-process", "")).Single().Mechanism, Is.EqualTo("not-atomic"));

    [Test]
    public void The_explicit_time_of_a_finding_overrides_that_of_its_operations() => Assert.That(Find(new Finding("stale", "") { Time = 1, Operations = [0] })[0].Time, Is.EqualTo(1));

    [TestCase(2, 1)]
    [TestCase(3, 2)]
    public void Half_of_the_nodes_are_no_quorum(int nodes, int causes)
    {
        var run = Run([]) with { Nodes = [.. Enumerable.Range(1, nodes).Select(node => $"n{node}")] };
        var result = new CheckResult("a", Verdict.Invalid, [new("died", "") { Node = "n1" }, new("not-live", "") { Node = "n2" }], ImmutableSortedDictionary<string, long>.Empty);

        Assert.That(CauseFinder.Find(run, [result]), Has.Length.EqualTo(causes));
    }

    [Test]
    public void A_run_without_nodes_reports_missing_final_reads_as_not_serving()
    {
        var result = new CheckResult("a", Verdict.Unknown, [new("no-final-reads", "")], ImmutableSortedDictionary<string, long>.Empty);
        Assert.That(CauseFinder.Find(Run([]) with { Nodes = [] }, [result]).Single().Mechanism, Is.EqualTo("not-serving"));
    }

    private static ImmutableArray<Cause> Find(params Finding[] findings) => FindWith([], findings);

    private static ImmutableArray<Cause> FindWith((string Node, string Text)[] logs, params Finding[] findings) =>
        CauseFinder.Find(Run(logs), [new CheckResult("checker", Verdict.Invalid, [.. findings], ImmutableSortedDictionary<string, long>.Empty)]);

    private static RunRecord Run((string Node, string Text)[] logs) => new()
    {
        History = new History([Operation(0, 2), Operation(1, 6), Operation(2, 4)]),
        Nodes = ["n1", "n2", "n3"],
        Disks = [.. logs.Select(log => new DiskImage(log.Node, CaptureLabel.Final, [new DiskFile("node.log", log.Text.Length, () => new MemoryStream(Encoding.UTF8.GetBytes(log.Text)))]))],
        Timeline =
        [
            new(Second, RunEventKind.NodeStart, StartReason.First, ["n1", "n2", "n3"], StartOutcome.Ready),
            new(2 * Second, RunEventKind.RolloutBegin, "bootstrap", [], null),
            new(3 * Second, RunEventKind.RolloutEnd, "bootstrap", [], "done"),
            new(5 * Second, RunEventKind.FaultBegin, "reset", ["n2"], "f1"),
            new(7 * Second, RunEventKind.FaultEnd, "reset", ["n2"], "f1"),
        ],
    };

    private static Operation Operation(long index, long seconds) => new() { Index = index, Time = seconds * Second, Type = OperationType.Ok, Function = "read", Process = 0 };
}
