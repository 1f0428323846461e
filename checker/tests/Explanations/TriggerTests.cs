using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Explanations;

internal sealed class TriggerTests
{
    private static readonly IssueTrigger Pause = new(TriggerEvent.Fault) { Name = ["x", "pause"], Seconds = 0 };

    [Test]
    public void Each_event_gives_its_nodes_and_times()
    {
        (IssueTrigger Trigger, string Windows)[] table =
        [
            (new(TriggerEvent.FailedStep), "n1 1-1, n2 2-2"),
            (new(TriggerEvent.FailedStep) { Error = "busy", Seconds = 3 }, "n2 2-2 until 5"),
            (new(TriggerEvent.Start), "n2 5-5, n1 6-6, n1 8-8, n1 9-9"),
            (new(TriggerEvent.Start) { Error = "early" }, "n1 9-9"),
            (new(TriggerEvent.Start) { During = Pause }, "n1 6-6, n1 8-8"),
            (Pause with { Seconds = 9, Until = new(TriggerEvent.Start) }, "n1 6-8 until 9"),
            (new(TriggerEvent.FailedStep) { Until = new(TriggerEvent.Start), AnyNode = true },
                " 1-1 until 6,  2-2 until 5"),
            (new(TriggerEvent.AcceptedCall) { Name = ["*epoch"] }, "n1 4-4"),
            (new(TriggerEvent.Elected) { Name = ["group-2"] }, "n3 12-12"),
            (new(TriggerEvent.Log) { Line = "hello" }, "n1 2-3"),
        ];
        var sketch = new RunSketch()
            .Event(1, RunEventKind.Note, "bootstrap", "n1", new RolloutAttempted("Aborted", "no"))
            .Event(2, RunEventKind.Note, "bootstrap", "n2", new RolloutAttempted("Aborted", "busy"))
            .Event(3, RunEventKind.Note, "bootstrap", "n3", new RolloutAttempted(null, null))
            .Event(4, RunEventKind.ForbiddenCall, "a stale epoch", "n1", new AdminReplied(AdminResult.Accepted))
            .Event(4, RunEventKind.ForbiddenCall, "a stale epoch", "n2", new AdminReplied(AdminResult.Refused))
            .Start(5, "n2").Start(6, "n1").Start(8, "n1").Fault(6, 8, "pause", "n1")
            .Event(9, RunEventKind.NodeStart, "restart", "n1",
                new NodeStarted(StartResult.Refused) { Output = ["early", "late"] })
            .Event(12, RunEventKind.Note, "", "n3", new GroupLeaderSeen(2))
            .Event(13, RunEventKind.Note, "", data: new GroupLeaderSeen(2))
            .Elect(14, "n1").Log("n1", "2026/01/01 00:00:00 ready", "2026/01/01 00:00:03 hello");
        var evidence = new RunEvidence(sketch.Run, [], ClientRequest.Of);

        Assert.That(
            table.Select(row => string.Join(", ", row.Trigger.FindWindows(evidence).Select(Format))).ToList(),
            Is.EqualTo(table.Select(row => row.Windows)));

        static string Format(TriggerWindow window) =>
            $"{string.Concat(window.Nodes)} {window.Begin / 1e9}-{window.End / 1e9}"
            + (window.Until == long.MaxValue ? "" : $" until {window.Until / 1e9}");
    }

    /// <summary>n1 is paused from 10 to 14 s and n2 killed from 20 to 22 s. The bootstrap is at 50 s.</summary>
    [TestCase("stale-read", "n1", 15, 16, 9, DraftBounds.Narrow, ExpectedResult = "pause 7, c, with effects, 9")]
    [TestCase("stale-read", "n1", 10, 10, 1, DraftBounds.Narrow, ExpectedResult = "pause 3, c, with effects, 1")]
    [TestCase("stale-read", "n1", 29, 29, 1, DraftBounds.Narrow, ExpectedResult = "pause 33, c, with effects, 1")]
    [TestCase("stale-read", "n3", 15, 23, 1, DraftBounds.Narrow,
        ExpectedResult = "pause 21 anywhere, c, with effects, 1")]
    [TestCase("stale-read", "n1", 15, 16, 1, DraftBounds.Time, ExpectedResult = "pause 7 anywhere, c, with effects, 1")]
    [TestCase("stale-read", "n1", 15, 16, 1, DraftBounds.Signature, ExpectedResult = ", c, with effects, ")]
    [TestCase("stale-read", "n1", 15, 16, 1, DraftBounds.None, ExpectedResult = null)]
    [TestCase("nonce-reused", "n1", 9, 51, 1, DraftBounds.Narrow, ExpectedResult = ", c, 1")]
    [TestCase("nonce-reused", "n1", 51, 51, 1, DraftBounds.Narrow, ExpectedResult = ", c, 1")]
    [TestCase("nonce-reused", "n1", null, null, 1, DraftBounds.Narrow, ExpectedResult = ", , 2")]
    [TestCase("node-down: x", "n1", 51, 51, 1, DraftBounds.Narrow,
        ExpectedResult = "node-down: x after bootstrap 5 anywhere")]
    [TestCase("not-linearizable", "n1", 1, 1, 1, DraftBounds.Signature, ExpectedResult = ", c, with effects, ")]
    public string? A_draft_has_the_narrowest_bounds_that_fit(
        string signature, string node, int? from, int? until, int count, DraftBounds bounds)
    {
        var sketch = new RunSketch().Fault(10, 14, "pause", "n1").Fault(20, 22, "kill", "n2").Step(50, "bootstrap");
        var part = new CausePart(signature, "c", count)
        {
            Nodes = [node],
            From = from * RunSketch.At(1),
            Until = until * RunSketch.At(1),
            Violations = count,
        };
        var cause = new Cause("", "", new Finding("", ""), count) { Parts = [part] };
        var seen = new CauseOccurrence(cause, sketch.Run.Timeline)
        {
            AllParts = [part, part with { Checker = "d" }, part with { Signature = "s" }],
        };

        return ExplanationDraft.Create([seen], _ => bounds).SingleOrDefault() switch
        {
            FindingsExplanation one =>
                $"{Format(one.When)}, {one.Checker}, {(one.WithEffects ? "with effects, " : "")}{one.AtMost}",
            NodeDownExplanation down => $"{down.Signature[0]} after {Format(down.When)}",
            _ => null,
        };

        static string Format(IssueTrigger? when) =>
            when is null ? "" : $"{string.Join(' ', when.Name)} {when.Seconds}{(when.AnyNode ? " anywhere" : "")}";
    }
}
