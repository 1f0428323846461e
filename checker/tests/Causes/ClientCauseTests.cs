using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Causes;

/// <summary>Cuts of runs on the real elastickv in which clients see wrong results.</summary>
internal sealed class ClientCauseTests
{
    [Test]
    public void Wrong_reads_through_a_deposed_leader_are_one_cause_and_others_stay_apart()
    {
        var run = new RunSketch().Fault(5, 10, "partition-leader", "n2");
        run.Found("linearizable", Read(run, "stale-read", 9, "n2", "r1") with { Node = "n3" });
        run.Found("counters", Read(run, "garbage-read", 10, "n2", "c1"));
        run.Found("expiry", Read(run, "gone-before-end", 11, "n2", "e1"));
        run.Found("sets", Read(run, "not-linearizable", 11, "n1", "s1"));

        var causes = run.Causes();

        Assert.That(causes.Select(cause => cause.Signature), Is.EqualTo(["stale-read: deposed leader", "not-linearizable: sets"]));
        Assert.That(causes[0].Nodes, Is.EqualTo(["n2"]));
        Assert.That(causes[0].Consequences, Is.EqualTo(["future-value", "wrong-lifetime"]));
    }

    [Test]
    public void The_stale_read_need_not_be_the_last_read_of_its_proof()
    {
        var run = new RunSketch().Fault(5, 10, "partition-leader", "n2");
        var (stale, fresh) = (Read(run, "stale-read", 9, "n2", "r1"), Read(run, "stale-read", 10, "n3", "r1"));
        run.Found("linearizable", stale with { Operations = [.. stale.Operations, .. fresh.Operations] });

        Assert.That(run.Signatures(), Is.EqualTo(["stale-read: deposed leader"]));
    }

    [TestCase("n2", 1)]
    [TestCase("n1", 2)]
    public void A_row_that_differs_from_a_deposed_leaders_last_read_is_no_cause_of_its_own(string readThrough, int causes)
    {
        var run = new RunSketch().Fault(5, 10, "partition-leader", "n2");
        run.Found("linearizable", Read(run, "stale-read", 9, "n2", "r1"));
        var invocation = run.Call(9.5, readThrough, "read", "r2") - 1;
        run.Found("envelopes", new Finding("stale-value", "") { Key = "r2", Capture = "final", Operations = [invocation] });

        Assert.That(run.Causes(), Has.Length.EqualTo(causes));
    }

    [Test]
    public void Stale_reads_at_all_times_are_not_blamed_on_a_deposed_leader()
    {
        var run = new RunSketch().Fault(5, 10, "pause", "n2");
        run.Found(
            "linearizable",
            Read(run, "stale-read", 2, "n1", "r1"),
            Read(run, "stale-read", 10, "n2", "r2"),
            Read(run, "stale-read", 20, "n2", "r3"));

        Assert.That(run.Signatures(), Is.EqualTo(["stale-read"]));
    }

    [TestCase("[2]", "write-lost: append")]
    [TestCase("[2 1]", "not-atomic: list-append")]
    public void An_append_is_lost_if_the_last_read_lacks_it(string last, string signature)
    {
        var run = new RunSketch();
        var append = run.Call(1, "n1", "txn", null, value: "[[:append 7 1]]");
        var read = run.Call(2, "n2", "txn", null, value: "[[:r 7 [2]]]");
        run.Call(3, "n2", "txn", null, value: $"[[:r 7 {last}]]");

        var cause = run
            .Found("list-append", new("not-consistent", ""), new("G-single-item-realtime", "") { Operations = [append, read] })
            .Causes()
            .Single();

        Assert.That((cause.Signature, cause.Findings, cause.Consequences.Length), Is.EqualTo((signature, 2, 0)));
    }

    [TestCase(true, "[1 1]", "[2]", new[] { "not-atomic" })]
    [TestCase(true, "[1 1]", "[2 2]", new[] { "not-atomic: bank", "write-twice" })]
    [TestCase(false, "[1 1]", "[2]", new[] { "not-atomic: bank", "write-twice" })]
    public void A_transaction_that_is_repeated_in_one_of_its_Raft_groups_is_one_cause(
        bool hasGroups, string first, string second, string[] signatures)
    {
        var run = new RunSketch();
        if (hasGroups)
            run.Event(0, RaftObserved.Kind, GroupLeaderSeen.Name, "n1", new GroupLeaderSeen(2));
        var write = run.Call(1, "n1", "txn", null, value: "[[:append 7 1] [:append 8 2]]");
        run.Call(2, "n2", "txn", null, value: $"[[:r 7 {first}] [:r 8 {second}]]");
        run.Found("envelopes", new Finding("value-twice", "") { Key = "7", Capture = "final", Operations = [write] });
        run.Found("bank", Read(run, "wrong-total", 9, "n2", "b"));

        Assert.That(run.Signatures(), Is.EquivalentTo(signatures));
    }

    [TestCase("n2", 1)]
    [TestCase("n3", 2)]
    public void A_wrong_counter_is_grouped_with_a_duplicate_write_that_shared_its_retry(string node, int causes)
    {
        var run = new RunSketch();
        run.Found(
            "envelopes",
            new Finding("value-twice", "") { Key = "r1", Capture = "final", Operations = [run.Call(1, "n2", "write", "r1")] });
        run.Call(1, node, "incr", "c1");

        Assert.That(
            run.Found("counters", Read(run, "garbage-read", 5, "n1", "c1")).Signatures(),
            Has.Count.EqualTo(causes).And.Member("write-twice"));
    }

    private static Finding Read(RunSketch run, string kind, double time, string node, string key) =>
        new(kind, "") { Key = key, Node = node, Operations = [run.Call(time, node, "read", key)] };
}
