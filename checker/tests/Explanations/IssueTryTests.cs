using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Tests.Causes;

namespace Elastickv.Jepsen.Checker.Tests.Explanations;

internal sealed class IssueTryTests
{
    [TestCase("^ok write ", ExpectedResult = 10)]
    [TestCase("^ok read ", ExpectedResult = 0)]
    public int Only_matching_operations_count_as_attempts(string pattern) => Count(
        new RunSketch().Calls(1, 2, "n1", "write").Calls(2, 3, "n1", "read", "ERR unknown command"),
        new IssueTry { Operation = pattern });

    [TestCase(1, ExpectedResult = 1)]
    [TestCase(6, ExpectedResult = 0)]
    [TestCase(11, ExpectedResult = 1)]
    public int A_write_between_the_two_events_invalidates_an_attempt(int second)
    {
        var sketch = new RunSketch()
            .Event(5, RunEventKind.NodeStart, StartReason.Newcomer, "n1", new NodeStarted(StartResult.Ready))
            .Event(10, RunEventKind.NodeStart, StartReason.Restart, "n1", new NodeStarted(StartResult.Ready))
            .Calls(second, second + 1, "n1", "write");
        return Count(sketch, new IssueTry
        {
            When = new IssueTrigger(TriggerEvent.Start) { Name = [StartReason.Restart] },
            NoWriteSince = new IssueTrigger(TriggerEvent.Start) { Name = [StartReason.Newcomer] },
        });
    }

    [TestCase("read", ExpectedResult = 20)]
    [TestCase("write", ExpectedResult = 0)]
    public int An_attempt_must_match_the_command(string command) => Count(
        new RunSketch().Calls(20, 22, "n1", "read"), new IssueTry { Operation = "^ok ", Commands = [command] });

    [TestCase("read", "invalid request", ExpectedResult = true)]
    [TestCase("read", "timeout", ExpectedResult = false)]
    [TestCase("write", "invalid request", ExpectedResult = false)]
    public bool One_matching_error_is_a_sign_even_in_a_run_that_avoids_the_issue(string function, string error)
    {
        var sketch = new RunSketch().Calls(1, 5, "n1", "read");
        sketch.Call(5, "n1", function, "x", error);
        var failures = new FailuresExplanation("invalid request$") { Commands = ["read"] };

        var verdict = Explaining.Explain(sketch.Run, new("K-1", "K-1 link", [failures]) { IsAvoided = true });

        return verdict.Issues is [{ HasSigns: true, Showed: false }];
    }

    [Test]
    public void An_empty_attempt_definition_is_rejected() =>
        Assert.That(() => new IssueTry().Validate(_ => []), Throws.TypeOf<FormatException>());

    private static int Count(RunSketch sketch, IssueTry what) => Explaining
        .Explain(sketch.Run, new ExplainedIssue("K-1", "K-1 link", []) { IsProvoked = true, Try = what })
        .Issues.Single().Triggers;
}
