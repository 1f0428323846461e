using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Explanations;

internal sealed class OutageExplanationTests
{
    private static readonly NodeDownExplanation Halt = new()
    {
        Signature = ["node-down: already bootstrapped"],
        When = new IssueTrigger(TriggerEvent.Fault) { Name = ["admin-*"], AnyNode = true, Seconds = 5 },
    };

    private static readonly FailuresExplanation Barrier = new("barrier is shut")
    {
        StopsWrites = true,
        When = new IssueTrigger(TriggerEvent.Fault) { Name = ["admin-cut-short"], Seconds = 20 },
    };

    [TestCase(3, "already bootstrapped", "known")]
    [TestCase(30, "already bootstrapped", "new")]
    [TestCase(3, "the log is corrupt", "known new")]
    public void A_halt_needs_its_trigger_and_covers_only_refusals_with_its_error(
        int time, string refusal, string labels)
    {
        var sketch = new RunSketch().Fault(1, 2, "admin-twice", "n1").Exit(time, "n2", "already bootstrapped");

        Assert.That(sketch.Refuse(60, "n2", refusal).Explain(Halt).Labels(), Is.EqualTo(labels));
    }

    [TestCase("n2", "known")]
    [TestCase("n3", "known new")]
    public void A_node_that_is_down_may_refuse_with_another_known_error(string node, string labels)
    {
        var sketch = new RunSketch().Fault(1, 2, "admin-twice", "n1").Exit(3, "n2", "already bootstrapped");
        var other = Halt with { Signature = ["node-down: the log is corrupt"] };

        Assert.That(sketch.Refuse(60, node, "the log is corrupt").Explain(Halt, other).Labels(), Is.EqualTo(labels));
    }

    [TestCase(2, "known new")]
    [TestCase(9, "known")]
    [TestCase(70, "known new")]
    public void A_halted_node_may_also_refuse_a_sidecar_rebuilt_while_it_was_down(int time, string labels) => Assert.That(
        new RunSketch().Fault(1, 2, "admin-twice", "n1").Exit(3, "n2", "already bootstrapped")
            .Event(time, RunEventKind.Note, RunNote.SidecarRebuilt, "n2").Refuse(60, "n2", "bad sidecar").Explain(Halt)
            .Labels(),
        Is.EqualTo(labels));

    /// <summary>n2 stops at 3 s, starts at 20 s, stops again, and starts at 40 s.</summary>
    [TestCase("sidecar-behind", "n2", 9, 25, 50, "known")]
    [TestCase("sidecar-behind", "n2", 22, 25, 50, "known new")]
    [TestCase("sidecar-behind", "n2", 9, 31, 50, "known new")]
    [TestCase("unavailable", "n2", 26, 25, 50, "known")]
    [TestCase("unavailable", "n1", 9, 25, 50, "known new")]
    [TestCase("nonce-reused", "n2", 9, 25, 50, "known new")]
    [TestCase("not-live", "n2", 60, 25, 50, "known new")]
    [TestCase("not-live", "n2", 60, 25, 10, "known")]
    public void A_known_stop_explains_only_the_unavailability_of_its_node(
        string kind, string node, int time, int again, int healed, string labels)
    {
        var sketch = new RunSketch().Fault(1, 2, "admin-twice", "n1").Exit(3, "n2", "already bootstrapped")
            .Start(20, "n2")
            .Exit(again, "n2", "already bootstrapped").Start(40, "n2").Event(healed, RunEventKind.Healed, "healed");
        var found = new Reporting(new Finding(kind, "") { Node = node, Time = RunSketch.At(time) });

        Assert.That(Explaining.Explain(sketch.Run, new("K-1", "K-1", [Halt]), found).Labels(), Is.EqualTo(labels));
    }

    [TestCase("no primary", "no reason to say \"no-leader\" then; \"means\"")]
    [TestCase("primary (n1)", "is a regular expression")]
    [TestCase("no master", "no master does not match: no primary (n1)")]
    public void An_allowed_error_pattern_that_does_not_apply_reports_why(string pattern, string reason)
    {
        var entry = new LawfulErrorExplanation(pattern, ErrorMeaning.NoLeader);
        var run = new RunSketch().Elect(1, "n1").Calls(2, 3, "n1", "write")
            .Calls(30, 45, "n1", "write", "no primary (n1)").Run;

        var verdict = Explaining.Explain(run with { LawfulErrors = [entry.Row] }, new("K-1", "K-1", [entry]));

        Assert.That(verdict.Issues.Single().Declined, Has.One.Contains(reason));
    }

    [TestCase(1, "known new")]
    [TestCase(2, "known")]
    public void A_running_node_may_fail_to_serve_only_if_a_majority_is_down(int down, string labels)
    {
        var sketch = new RunSketch().Fault(1, 2, "admin-twice", "n1").Event(4, RunEventKind.Healed, "healed");
        for (var node = 1; node <= down; node++)
            sketch.Exit(3, $"n{node}", "already bootstrapped");
        sketch.Calls(5, 8, "n3", "write", "no answer: timeout");

        var verdict =
            Explaining.Explain(sketch.Run, new("K-1", "K-1", [Halt]), new LivenessChecker(TimeSpan.FromSeconds(2)));

        Assert.That(verdict.Labels(), Is.EqualTo(labels));
    }

    [TestCase(MemberRole.Removed, false)]
    [TestCase(MemberRole.Voter, true)]
    public void A_removed_member_is_no_part_of_the_majority(MemberRole role, bool isNew)
    {
        var sketch = new RunSketch().Fault(1, 2, "admin-twice", "n1")
            .Event(2.5, RunEventKind.Note, MembershipChanged.Note, "n2", new MembershipChanged("n2", role, null))
            .Exit(3, "n1", "already bootstrapped").Event(4, RunEventKind.Healed, "healed")
            .Calls(5, 8, "n3", "write", "no answer: timeout");

        var verdict =
            Explaining.Explain(sketch.Run, new("K-1", "K-1", [Halt]), new LivenessChecker(TimeSpan.FromSeconds(2)));

        Assert.That(verdict.Labels(), isNew ? Does.Contain("new") : Is.EqualTo("known"));
    }

    [TestCase("n1", 20, false)]
    [TestCase("n1", 40, true)]
    [TestCase("n2", 20, true)]
    public void An_outage_is_explained_while_its_node_leads_and_within_its_bound(string leader, int end, bool isNew)
    {
        var sketch = new RunSketch().Fault(1, 2, "admin-cut-short", "n1").Elect(2.5, leader).Calls(3, 4, "n3", "read")
            .Calls(4, 10, "n3", "write", "barrier is shut").Calls(10, end, "n3", "write", "clock ceiling expired");

        Assert.That(sketch.Explain(Barrier).Labels(), isNew ? Does.Contain("new") : Is.EqualTo("known"));
    }

    [TestCase("barrier is shut", "known")]
    [TestCase("disk is sad", "known new")]
    public void Explained_failures_under_an_earlier_leader_do_not_decide_liveness(string error, string labels)
    {
        var clients = new ClientsSetUp(ImmutableSortedDictionary<string, SetupResult>.Empty);
        var sketch = new RunSketch().Event(4, RunEventKind.Healed, "healed")
            .Event(1, RunEventKind.Note, "clients", data: clients with { WritesGoToLeader = true })
            .Calls(4, 5, "n1", "write", "barrier is shut").Calls(5, 7, "n2", "write", error);
        foreach (var node in sketch.Run.Nodes)
            sketch.Call(7, node, "read", "k");
        var issue = new ExplainedIssue("K-1", "K-1", [new FailuresExplanation("barrier is shut")]);

        var verdict = Explaining.Explain(sketch.Run, issue, new LivenessChecker(TimeSpan.FromSeconds(2)));

        Assert.That(verdict.Labels(), Is.EqualTo(labels));
    }

    [Test]
    public void An_outage_after_a_successful_write_is_a_new_finding()
    {
        var sketch = new RunSketch().Fault(1, 2, "admin-cut-short", "n1").Elect(2.5, "n1").Calls(3, 4, "n3", "read")
            .Calls(4, 10, "n3", "write", "barrier is shut").Calls(10, 11, "n3", "write")
            .Calls(11, 20, "n3", "write", "disk is sad");

        Assert.That(sketch.Explain(Barrier).Labels(), Is.EqualTo("known new"));
    }

    [TestCase("read", "known")]
    [TestCase("write", "new")]
    public void Failures_are_explained_for_their_command(string command, string labels)
    {
        var sketch =
            new RunSketch().Elect(0.5, "n1").Calls(1, 2, "n1", "read").Calls(2, 12, "n2", command, "invalid request");
        var explanation = new FailuresExplanation("invalid request") { Commands = ["read"] };

        Assert.That(sketch.Explain(explanation).Labels(), Is.EqualTo(labels));
    }
}
