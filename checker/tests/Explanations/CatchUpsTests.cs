using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Tests.Causes;

namespace Elastickv.Jepsen.Checker.Tests.Explanations;

/// <summary>A fault ends at 5 s, and its effect lasts for one second after a node has caught up.</summary>
internal sealed class CatchUpsTests
{
    private static readonly IssueTrigger Fault = new(TriggerEvent.Fault) { AnyNode = true, Seconds = 1 };

    [TestCase(15, "read", ExpectedResult = 16)]
    [TestCase(26, "read", ExpectedResult = 0)]
    [TestCase(15, "other", ExpectedResult = 0)]
    public long A_node_has_caught_up_once_a_read_shows_a_later_write(int fresh, string command)
    {
        var sketch = new RunSketch().Fault(2, 5, "partition-leader", "n2");
        sketch.Call(1, "n1", "write", "k", value: "1");
        sketch.Call(6, "n1", "write", "k", value: "2");
        sketch.Call(8, "n2", "read", "k", value: "1");
        sketch.Call(fresh, "n2", "read", "k", value: "2");
        var window = (Fault with { CaughtUpBy = [command] }).FindWindows(sketch.Run.ToEvidence()).Single();
        return window.UntilOn!.GetValueOrDefault("n2") / RunSketch.At(1);
    }

    [TestCase("n1", ExpectedResult = "known")]
    [TestCase("n2", ExpectedResult = "new")]
    public string A_request_may_fail_until_its_own_node_commits_a_write(string early) => new RunSketch()
        .Fault(2, 5, "partition-leader", "n2").Calls(6, 7, early, "write")
        .Calls(14, 15, "n2", "read", "NonExistentQueue").Calls(15, 16, "n2", "write")
        .Explain(new FailuresExplanation("NonExistentQueue") { When = Fault with { CaughtUpBy = [] } }).Labels();
}
