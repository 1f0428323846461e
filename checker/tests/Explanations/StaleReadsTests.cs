using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Explanations;

internal sealed class StaleReadsTests
{
    private static readonly StaleReadsExplanation Lease = new()
    {
        When = new IssueTrigger(TriggerEvent.Fault) { Name = ["pause"], Role = NodeRole.Leader, Seconds = 2 },
    };

    [TestCase(15.5, "n1", "2", "known", TestName = "A_stale_read_just_after_waking_is_explained")]
    [TestCase(16.4, "n1", "2", "new", TestName = "A_stale_read_beyond_the_lease_is_new")]
    [TestCase(15.5, "n2", "2", "new", TestName = "A_stale_read_through_another_node_is_new")]
    [TestCase(15.5, "n1", "1", "new", TestName = "A_value_from_before_the_pause_is_new")]
    [TestCase(15.5, "n1", "99", "new", TestName = "A_value_that_was_never_written_is_new")]
    public void Bounds(double time, string node, string value, string labels)
    {
        var sketch = Deposed("pause", "n1");
        sketch.Call(time, node, "read", "r", value: value);

        Assert.That(sketch.Explain(Lease).Labels(), Is.EqualTo(labels));
    }

    [TestCase(14.7, 16.4, "known")]
    [TestCase(14.1, 16.4, "new")]
    [TestCase(15.8, 17.2, "new")]
    [TestCase(16.3, 16.4, "new")]
    public void The_lease_of_a_node_that_resumes_late_counts_from_its_first_reply(
        double first, double last, string labels)
    {
        var sketch = Deposed("pause", "n1");
        sketch.Call(first, "n1", "read", "r", value: "2");
        sketch.Call(last, "n1", "read", "r", value: "2");

        Assert.That(sketch.Explain(Lease with { ResumesWithin = 1 }).Labels(), Is.EqualTo(labels));
    }

    [Test]
    public void Only_the_first_reply_after_waking_extends_the_lease()
    {
        var sketch = Deposed("pause", "n1");
        foreach (var time in new[] { 14.1, 15.5, 16.4 })
            sketch.Call(time, "n1", "read", "r", value: "2");

        Assert.That(sketch.Explain(Lease with { ResumesWithin = 1 }).Labels(), Is.EqualTo("new"));
    }

    [TestCase("partition-leader", "n1")]
    [TestCase("pause", "n3")]
    public void Without_a_paused_leader_nothing_is_explained(string fault, string leader)
    {
        var sketch = Deposed(fault, leader);
        sketch.Call(14.5, "n1", "read", "r", value: "2");

        Assert.That(sketch.Explain(Lease).Labels(), Is.EqualTo("new"));
    }

    [Test]
    public void An_explained_read_hides_no_later_anomaly_of_its_key([Range(1, 40)] int seed)
    {
        var (random, sketch) = (new Random(seed), Deposed("pause", "n1"));
        sketch.Call(14 + (2 * random.NextDouble()), "n1", "read", "r", value: "2");
        string[] damage = ["1", "2", "99", "nil"];
        sketch.Call(16.01 + random.NextDouble(), $"n{random.Next(1, 4)}", "read", "r", value: damage[random.Next(4)]);

        Assert.That(sketch.Explain(Lease).Labels(), Does.Contain("new"));
    }

    [TestCase(1, false)]
    [TestCase(3, true)]
    public void Explained_reads_are_counted_and_a_mostly_explained_workload_is_not_tested(int stale, bool isMost)
    {
        var sketch = Deposed("pause", "n1");
        for (var read = 0; read < stale; read++)
            sketch.Call(14.5, "n1", "read", "r", value: "2");
        using var file = new MemoryStream();

        VerdictFile.Write(sketch.Explain(Lease), file);
        var verdict = VerdictFile.Read(new MemoryStream(file.ToArray()), "verdict.json");

        Assert.That(
            verdict.Issues.Single().Excused.Single(), Is.EqualTo(new ExcusedEvidence(stale, stale + 2, "reads")));
        Assert.That(
            verdict.Remaining.Max(result => result.Verdict), Is.EqualTo(isMost ? Verdict.Unknown : Verdict.Valid));
        Assert.That(verdict.NotTested.Any(item => item.Name == "registers"), Is.EqualTo(isMost));
    }

    [TestCase(false, "new")]
    [TestCase(true, "known")]
    public void An_issue_that_shows_where_it_was_avoided_is_new(bool evenIfAvoided, string labels)
    {
        var sketch = Deposed("pause", "n1");
        sketch.Call(14.5, "n1", "read", "r", value: "2");
        var issue =
            new ExplainedIssue("K-1", "K-1", [Lease with { EvenIfAvoided = evenIfAvoided }]) { IsAvoided = true };

        Assert.That(Explaining.Explain(sketch.Run, issue).Labels(), Is.EqualTo(labels));
    }

    [TestCase(9, "K-1", "timed out", "known")]
    [TestCase(9, "K-1", null, "new")]
    [TestCase(9, "K-2", "timed out", "new")]
    [TestCase(20, "K-1", "timed out", "new")]
    public void An_avoided_issue_is_known_only_after_its_own_workaround_has_failed(
        int second, string id, string? failure, string labels)
    {
        var sketch = Deposed("pause", "n1");
        sketch.Call(14.5, "n1", "read", "r", value: "2");
        var used = RunEvent.Of(
            second * 1_000_000_000L, WorkaroundUsed.Kind, "wait", [], new WorkaroundUsed("wait", id) { Failure = failure });
        var run = sketch.Run with { Timeline = [.. sketch.Run.Timeline.Add(used).OrderBy(entry => entry.Time)] };

        var verdict = Explaining.Explain(run, new ExplainedIssue("K-1", "K-1", [Lease]) { IsAvoided = true });

        Assert.That(verdict.Labels(), Is.EqualTo(labels));
    }

    [Test]
    public void A_draft_explains_its_run_and_not_the_same_symptom_later()
    {
        var (seen, later) = (Deposed("pause", "n1"), Deposed("pause", "n1"));
        seen.Call(14.5, "n1", "read", "r", value: "2");
        later.Call(25, "n1", "read", "r", value: "2");

        var draft = ExplanationDraft.Create(
            [new CauseOccurrence(seen.Explain().Causes.Single(), seen.Run.Timeline)], _ => DraftBounds.Narrow);

        Assert.That(
            (seen.Explain([.. draft]).Labels(), later.Explain([.. draft]).Labels()), Is.EqualTo(("known", "new")));
    }

    private static RunSketch Deposed(string fault, string leader)
    {
        var sketch = new RunSketch().Elect(1, leader).Fault(10, 14, fault, "n1").Elect(12, "n2");
        sketch.Call(2, "n1", "write", "r", value: "1");
        sketch.Call(3, "n1", "read", "r", value: "1");
        sketch.Call(4, "n1", "write", "r", value: "2");
        sketch.Call(5, "n1", "read", "r", value: "2");
        sketch.Call(13, "n2", "write", "r", value: "3");
        return sketch;
    }
}
