using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Tests.Causes;

namespace Elastickv.Jepsen.Checker.Tests.Explanations;

internal sealed class FailureEvidenceTests
{
    private const string Timeout = "no answer: timeout";

    private static readonly FailuresExplanation Unregistered = new("writer not yet registered")
    {
        StopsWrites = true,
        ShownBy = new IssueTrigger(TriggerEvent.Log) { Line = "registration failed", Seconds = 5 },
        When = new IssueTrigger(TriggerEvent.Elected) { Seconds = 15 },
    };

    [TestCase("n1", "write", 20, Timeout, false)]
    [TestCase("n2", "write", 20, Timeout, true)]
    [TestCase("n1", "read", 20, Timeout, true)]
    [TestCase("n1", "write", 35, Timeout, true)]
    [TestCase("n1", "write", 20, "ERR cipher: message authentication failed", true)]
    public void The_log_of_the_leader_begins_a_bounded_outage_of_writes(
        string logger, string function, int end, string error, bool isNew)
    {
        var sketch = Logged(logger, "registration failed").Calls(11, end, "n3", function, error);

        Assert.That(sketch.Explain(Unregistered).Labels(), isNew ? Does.Contain("new") : Is.EqualTo("known"));
    }

    [TestCase(true, ExpectedResult = true)]
    [TestCase(false, ExpectedResult = false)]
    public bool A_known_cause_says_whether_all_writes_stopped(bool stopsWrites) =>
        Logged("n1", "registration failed").Calls(11, 20, "n1", "write", "writer not yet registered")
            .Explain(Unregistered with { StopsWrites = stopsWrites })
            .Causes.Single().Consequences.Contains("writes-keep-failing");

    [TestCase(Timeout, null, "n3", 15, Timeout, ExpectedResult = true)]
    [TestCase(Timeout, null, "n1", 15, Timeout, ExpectedResult = false, Description = "not forwarded")]
    [TestCase(Timeout, null, "n3", 26, Timeout, ExpectedResult = false, Description = "too late")]
    [TestCase(Timeout, null, "n3", 15, "ERR no cipher", ExpectedResult = false, Description = "answered")]
    [TestCase(Timeout, 14, "n3", 15, Timeout, ExpectedResult = false, Description = "writes have resumed")]
    [TestCase("writer not yet registered", null, "n3", 15, Timeout, ExpectedResult = false, Description = "no wait")]
    public bool A_forwarded_read_may_time_out_behind_blocked_writes(
        string writeError, int? resumed, string node, int second, string readError)
    {
        var sketch = Logged("n1", "registration failed").Calls(11, 13, "n3", "write", writeError);
        if (resumed is { } time)
            sketch.Call(time, "n1", "write", "k", value: "1");
        var read = sketch.Call(second, node, "read", "k", readError);
        return sketch.Run.ApplyEntry(Unregistered).Evidence.Weakened.Contains(read);
    }

    [Test]
    public void A_log_line_explains_nothing_after_the_next_commit()
    {
        var sketch = Logged("n1", "registration failed").Calls(11, 12, "n3", "write")
            .Calls(12, 20, "n3", "write", Timeout);

        Assert.That(sketch.Explain(Unregistered).Labels(), Is.EqualTo("new"));
    }

    [TestCase("o2", 0, "known")]
    [TestCase("o2", 0.05, "new")]
    [TestCase("r2", 0, "new")]
    public void A_conflict_needs_a_concurrent_winner_in_its_workload(string key, double delay, string labels)
    {
        var sketch = new RunSketch();
        for (var tenth = 10; tenth < 90; tenth++)
        {
            sketch.Call(tenth / 10.0, "n1", "write", "o1", "Aborted", "1");
            sketch.Call((tenth / 10.0) + delay, "n2", "write", key, value: "2");
        }

        var verdict = Explaining.Explain(
            sketch.Run with { RequestOf = call => ClientRequest.Of(call) with { Workload = call.Key![..1] } },
            new ExplainedIssue("K-1", "K-1 link", [new FailuresExplanation("Aborted") { OverlapsWrite = true }]));

        Assert.That(verdict.Labels(), Is.EqualTo(labels));
    }

    [Test]
    public void A_reworded_failure_names_its_near_match()
    {
        var verdict = Logged("n1", "").Calls(11, 20, "n3", "write", "ERR writer is not registered")
            .Explain(Unregistered);

        Assert.That(verdict.Issues.Single().Declined, Has.One.Contains(Unregistered.Error));
    }

    [TestCase("replica-stalled", "known")]
    [TestCase("died", "new")]
    public void Findings_are_matched_by_kind(string kind, string labels)
    {
        var run = new RunSketch()
            .Event(30, "raft", ReplicaObserved.Name, "n2", new ReplicaObserved(50, 90, 50, 20)).Run;
        var stalled = new FindingsExplanation
        {
            Signature = ["replica-stalled"],
            FindingKind = kind,
        };

        var verdict = Explaining.Explain(run, new("K-1", "K-1", [stalled]), new ProgressChecker());

        Assert.That(verdict.Labels(), Is.EqualTo(labels));
    }

    [TestCase(TriggerEvent.Log, null)]
    [TestCase(TriggerEvent.Log, ".*")]
    [TestCase(TriggerEvent.Start, "ready")]
    public void Only_a_log_trigger_has_a_line_and_it_must_be_specific(TriggerEvent kind, string? line) => Assert.That(
        () => (Unregistered with { ShownBy = new IssueTrigger(kind) { Line = line } }).Validate(_ => []),
        Throws.TypeOf<FormatException>());

    private static RunSketch Logged(string node, string line) =>
        new RunSketch().Elect(10, "n1").Calls(10, 11, "n3", "read")
        .Log(node, "2026/01/01 00:00:00 ready", $"2026/01/01 00:00:09 {line}");
}
