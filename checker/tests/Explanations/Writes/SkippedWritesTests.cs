using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

public sealed class SkippedWritesTests
{
    [Test]
    public void A_skipped_write_does_not_explain_the_loss_of_a_later_write_of_its_key(
        [Values("lost-value", "stale-value", "lost-version")] string kind)
    {
        var run = new LoggedRun()
            .Entry(1, 2, "!redis|str|k=CNRYa").Calls("write k CNRYa")
            .Entry(3, 4, "!redis|str|k=CNRYb").Calls("write k CNRYb");
        var context = run.CreateContext(new SkippedEntriesExplanation());
        var finding = new Finding(kind, "") { Node = "n2", Capture = CaptureLabel.Final, Key = "k" };

        LogProofs.Apply(context, corrections =>
        {
            var replica = new DivergedReplica(corrections.Replay, [run.Log[0]], _ => true);
            context.Excuse(new SkippedWrites(corrections, "n2", replica).Explains);
            return 1;
        });

        Assert.That(context.Excuses(finding with { Operations = [0] }), Is.True);
        Assert.That(context.Excuses(finding with { Operations = [2] }), Is.False);
    }

    [TestCase(true, new ulong[] { 10, 30 }, new ulong[] { 20, 40 })]
    [TestCase(false, new ulong[] { 10 }, new ulong[0])]
    public void Each_different_decision_of_a_replica_changes_the_next(bool holds, ulong[] missing, ulong[] extra)
    {
        var log = new LoggedRun().Entry(5, 10, "k=a").Entry(8, 20, "k=b").Entry(15, 30, "k=c").Entry(25, 40, "k=d")
            .Entry(45, 50, "k=d").Log;
        var replay = new LogReplay([new GroupReplay(log, new GroupStore("n1", 9, 0, []))], []);

        var replica = new DivergedReplica(replay, [log[0]], _ => holds);

        Assert.That(replica.Missing.Select(version => version.Timestamp), Is.EqualTo(missing));
        Assert.That(replica.Extra.Select(row => row.Request.Commit), Is.EqualTo(extra));
    }
}
