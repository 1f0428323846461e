using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Explanations;

/// <summary>An entry reaches the nodes, keys and moments of its trigger, and no others.</summary>
internal sealed class TriggerBoundsTests
{
    private static readonly Finding Stale = new("stale-read", "") { Key = "k", Node = "n1", Operations = [1] };

    [TestCase("stale-value", "k", 1, ExpectedResult = true)]
    [TestCase("stale-value", "k", 3, ExpectedResult = false)]
    [TestCase("stale-value", "k", 5, ExpectedResult = false)]
    [TestCase("stale-value", "k", 6, ExpectedResult = false)]
    [TestCase("stale-value", "other", 1, ExpectedResult = false)]
    [TestCase("lost-version", "k", 1, ExpectedResult = false)]
    public bool A_row_looks_outdated_only_through_a_read_within_the_trigger(string kind, string key, long cited)
    {
        var sketch = new RunSketch().Start(4, "n1");
        sketch.Call(5, "n1", "read", "k");
        sketch.Call(5, "n1", "write", "k");
        sketch.Call(9, "n1", "read", "k");
        var entry = new FindingsExplanation { Signature = ["stale-read"], When = After(TriggerEvent.Start) };

        return sketch.Run.ApplyEntry(entry, Stale)
            .Excuses(new(kind, "") { Key = key, Node = "n2", Capture = "final", Operations = [cited] });
    }

    [TestCase(3, ExpectedResult = false)]
    [TestCase(4, ExpectedResult = true)]
    [TestCase(30, ExpectedResult = true)]
    public bool A_disk_keeps_the_effect_of_a_trigger(int captured) => new RunSketch().Start(4, "n1")
        .Event(captured, RunEventKind.Capture, "kill").Event(40, RunEventKind.Capture, "final").Run
        .ApplyEntry(
            new FindingsExplanation { Signature = ["nonce-reused"], Key = "9$", When = After(TriggerEvent.Start) })
        .Excuses(new("nonce-reused", "") { Key = "r9.d|1", Node = "n1", Capture = "kill" });

    [TestCase(5.5, true, ExpectedResult = 1)]
    [TestCase(6.5, true, ExpectedResult = 0)]
    [TestCase(6.5, false, ExpectedResult = 1)]
    [TestCase(null, true, ExpectedResult = 1)]
    public int Indirect_evidence_of_an_outage_counts_only_for_a_node_that_leads(double? elected, bool isIndirect)
    {
        var sketch = new RunSketch().Start(4, "n1");
        if (elected is { } time)
            sketch.Elect(time, "n1");
        sketch.Call(5, "n2", "write", "k", "shut");

        return sketch.Run.ApplyEntry(new FailuresExplanation("shut")
        {
            StopsWrites = true,
            When = After(TriggerEvent.Start),
            ShownBy = isIndirect ? After(TriggerEvent.Start) : null,
        }).Evidence.Weakened.Count;
    }

    [TestCase("n1", ExpectedResult = 1)]
    [TestCase("n2", ExpectedResult = 0)]
    public int A_failure_that_stops_no_writes_is_explained_only_on_its_node(string node)
    {
        var sketch = new RunSketch().Start(4, "n1");
        sketch.Call(5, node, "write", "k", "shut");
        return sketch.Run.ApplyEntry(new FailuresExplanation("shut") { When = After(TriggerEvent.Start) })
            .Evidence.Weakened.Count;
    }

    [TestCase("pause", "n1", ExpectedResult = false)]
    [TestCase("pause", "n2", ExpectedResult = true)]
    [TestCase("idle", "n1", ExpectedResult = true)]
    public bool A_workaround_for_all_reaches_a_node_unless_it_is_cut_off(string fault, string node)
    {
        var used = new WorkaroundUsed("wait", "K-1");
        var sketch = new RunSketch().Fault(1, 2, "idle", "n3").Fault(4, 6, fault, node)
            .Event(3, WorkaroundUsed.Kind, "wait", "n1", used with { Failure = "timed out" })
            .Event(5, WorkaroundUsed.Kind, "wait", data: used);

        return FailedWorkarounds.Find(sketch.Run, "K-1").Single().Until == RunSketch.At(5);
    }

    [TestCase("EXEC", ExpectedResult = 1)]
    [TestCase("GET", ExpectedResult = 0)]
    public int Any_command_of_a_request_can_be_a_trigger(string name)
    {
        var sketch = new RunSketch();
        sketch.Call(1, "n1", "write", "k");
        var run = sketch.Run with { RequestOf = _ => new(["MULTI", "EXEC"], true, false) };
        return new IssueTrigger(TriggerEvent.Request) { Name = [name] }.FindWindows(run.ToEvidence()).Count;
    }

    [TestCase("write", null, 5, ExpectedResult = 0)]
    [TestCase("write", null, 4, ExpectedResult = 1)]
    [TestCase("write", null, 6, ExpectedResult = 1)]
    [TestCase("write", "refused", 5, ExpectedResult = 1)]
    [TestCase("read", null, 5, ExpectedResult = 1)]
    public int Only_a_write_between_its_two_events_invalidates_an_attempt(string function, string? error, int second)
    {
        var sketch = new RunSketch().Elect(4, "n1").Start(6, "n1");
        sketch.Call(second, "n1", function, "k", error);
        return new IssueTry { When = new(TriggerEvent.Start), NoWriteSince = new(TriggerEvent.Elected) }
            .Count(sketch.Run.ToEvidence());
    }

    [TestCase(16.0, ExpectedResult = "known")]
    [TestCase(16.1, ExpectedResult = "known new")]
    public string A_known_stop_may_recur_for_ten_seconds_after_the_restart(double second) => new RunSketch()
        .Elect(4, "n1").Exit(5, "n1", "known").Start(6, "n1").Exit(second, "n1", "known")
        .Explain(new NodeDownExplanation { Error = "known", When = After(TriggerEvent.Elected) }).Labels();

    private static IssueTrigger After(TriggerEvent kind) => new(kind) { Seconds = 2 };
}
