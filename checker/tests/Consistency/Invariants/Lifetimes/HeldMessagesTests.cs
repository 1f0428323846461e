using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Invariants.Lifetimes;

internal sealed class HeldMessagesTests
{
    private const long Millisecond = 1_000_000;

    /// <summary>Two receive the message 1, the first from 1.0 to 1.1 s, and have it for 2 s each; clocks may be half a second apart.</summary>
    [TestCase(1_200, 1_300, Verdict.Invalid)]
    [TestCase(1_050, 1_150, Verdict.Invalid)]
    [TestCase(2_600, 2_700, Verdict.Valid)]
    [TestCase(1_200, 2_600, Verdict.Valid)]
    [TestCase(3_100, 3_200, Verdict.Valid)]
    public void A_received_message_must_stay_hidden_until_its_visibility_timeout_expires(long from, long to, Verdict expected) =>
        Assert.That(Judge(Received(1, 1_000, 1_100).Add("receive", "m1", default, 1, from * Millisecond, to * Millisecond, OperationType.Ok, null).ToRun()).Verdict, Is.EqualTo(expected));

    [Test]
    public void Visibility_is_tracked_per_message_and_queue()
    {
        var run = Received(1, 1_000, 1_100)
            .Add("receive", "m1", default, 2, 1_200 * Millisecond, 1_300 * Millisecond, OperationType.Ok, null)
            .Add("receive", "m2", default, 1, 1_200 * Millisecond, 1_300 * Millisecond, OperationType.Ok, null);

        Assert.That(Judge(run.ToRun()).Findings, Is.Empty);
    }

    [Test]
    public void A_clock_jump_before_the_first_receive_makes_the_verdict_unknown()
    {
        var run = Received(1, 1_000, 1_100).Add("receive", "m1", default, 1, 1_200 * Millisecond, 1_300 * Millisecond, OperationType.Ok, null).ToRun();

        Assert.That(Judge(run with { Timeline = [new RunEvent(0, RunEventKind.FaultBegin, "clock-jump", ["n1"], null)] }).Verdict, Is.EqualTo(Verdict.Unknown));
    }

    [TestCase(
        "receive/q 1 @100-200; receive/q 1 @300-1599",
        "delivered-twice #1 #3: queue q: #1 (receive 1 by process 0) and #3 (receive 1 by process 1) received the same message within its visibility timeout of 2 s.")]
    [TestCase("receive/q 1 @100-200; receive/q 1 @300-1600", "")]
    [TestCase("receive/q 1 @100-1800; receive/q 1 @300-400", "")]
    public void The_widest_possible_interval_between_receives_decides_the_verdict(string history, string expected) => Assert.That(CallScript.Told("visibility", history), Is.EqualTo(expected));

    [TestCase("receive 1; receive; receive; drain [1]; drain [1]; receive?", "operations 6, reads 5, received 1")]
    public void Drains_and_empty_responses_do_not_count_as_received_messages(string history, string expected) => Assert.That(CallScript.Counted("visibility", history), Is.EqualTo(expected));

    [TestCase("receive 1 @0-0", "no-times")]
    public void A_history_without_timestamps_is_unknown(string history, string expected) => Assert.That(CallScript.Found("visibility", history), Is.EqualTo(expected));

    private static HistoryBuilder Received(long message, long from, long to) =>
        new HistoryBuilder().Add("receive", "m1", default, message, from * Millisecond, to * Millisecond, OperationType.Ok, null);

    private static CheckResult Judge(RunRecord run) => new ModelChecker("visibility", "visibility").Check(run, CancellationToken.None);
}
