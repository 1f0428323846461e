using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Tests.Causes;

namespace Elastickv.Jepsen.Checker.Tests.Explanations;

/// <summary>A fault ends at 5 s, and its effect lasts for one second after a node has caught up.</summary>
internal sealed class CatchUpsTests
{
    private static readonly IssueTrigger Fault = new(TriggerEvent.Fault) { AnyNode = true, Seconds = 1 };

    [TestCase("n2", 15, "read", ExpectedResult = "known")]
    [TestCase("n3", 15, "read", ExpectedResult = "new")]
    [TestCase("n2", 26, "read", ExpectedResult = "new")]
    [TestCase("n2", 15, "other", ExpectedResult = "new")]
    public string A_read_may_be_stale_until_its_own_node_shows_a_later_write(string node, int fresh, string command)
    {
        var sketch = new RunSketch().Fault(2, 5, "partition-leader", "n2");
        sketch.Call(1, "n1", "write", "k", value: "1");
        sketch.Call(6, "n1", "write", "k", value: "2");
        sketch.Call(7, "n3", "read", "k", value: "2");
        sketch.Call(8, "n2", "read", "k", value: "1");
        sketch.Call(14, node, "read", "k", value: "1");
        sketch.Call(fresh, "n2", "read", "k", value: "2");

        return sketch.Explain(new StaleReadsExplanation { When = Fault with { CaughtUpBy = [command] } }).Labels();
    }

    [TestCase("n1", ExpectedResult = "known")]
    [TestCase("n2", ExpectedResult = "new")]
    public string A_request_may_fail_until_its_own_node_commits_a_write(string early) => new RunSketch()
        .Fault(2, 5, "partition-leader", "n2").Calls(6, 7, early, "write")
        .Calls(14, 15, "n2", "read", "NonExistentQueue").Calls(15, 16, "n2", "write")
        .Explain(new FailuresExplanation("NonExistentQueue") { When = Fault with { CaughtUpBy = [] } }).Labels();

    [TestCase(true, "2", ExpectedResult = false)]
    [TestCase(true, "1", ExpectedResult = true)]
    [TestCase(false, "2", ExpectedResult = true)]
    public bool Current_reads_count_as_excused_unless_the_bug_was_provoked(bool isProvoked, string value)
    {
        var sketch = new RunSketch();
        sketch.Call(1, "n1", "write", "k", value: "1");
        sketch.Call(2, "n1", "write", "k", value: "2");
        foreach (var (at, seen) in new[] { "1", value, value }.Index())
            sketch.Call(3 + at, "n2", "read", "k", value: seen);
        var issue = new ExplainedIssue("K-1", "K-1", [new StaleReadsExplanation { Age = 9 }]);

        return Explaining.Explain(sketch.Run, issue with { IsProvoked = isProvoked })
            .Remaining.Any(result => result.Checker == "excused");
    }
}
