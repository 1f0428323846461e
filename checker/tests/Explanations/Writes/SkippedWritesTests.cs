using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Verdicts;
using static Elastickv.Jepsen.Checker.Tests.Explanations.Writes.TestRows;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

internal sealed class SkippedWritesTests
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

    /// <summary>n1 leads and skips the write of CNRYb. So it stores CNRYc, which the others refuse.</summary>
    [TestCase("n1", "lost-version", ExpectedResult = "n1 b, n3 c")]
    [TestCase("n1", "stale-value", ExpectedResult = "n1 b, n3 c")]
    [TestCase("n1", "lost-value", ExpectedResult = "n1 b")]
    [TestCase("n1", "value-twice", ExpectedResult = "n1 c, n3 b")]
    [TestCase("n1", "failed-value", ExpectedResult = "n1 c, n3 b")]
    [TestCase("n2", "lost-version", ExpectedResult = "n2 b")]
    [TestCase("n2", "failed-value", ExpectedResult = "n2 c")]
    [TestCase("n1", "canary-leak", ExpectedResult = "")]
    public string Other_disks_differ_only_where_the_replica_led(string replica, string kind)
    {
        var run = Write(value => Text("k", value), "write k {0}").Entry(2, 5, Text("k", "CNRYc"))
            .Calls("write k CNRYc");
        run.Groups[0] = run.Groups[0] with { Store = [] };
        var context = Skip(run, replica, isServed: false);

        return string.Join(", ",
            from node in new[] { replica, "n3" }
            from write in "abc".Index()
            let finding = new Finding(kind, "") { Node = node, Capture = "final", Key = "k" }
            where context.Excuses(finding with { Operations = [write.Index * 2, 99] })
            select $"{node} {write.Item}");
    }

    [TestCase("register", "write k {0}", "read k CNRYa", "read k nil")]
    [TestCase("rw-register", "txn - [[w k {0}]]", "txn - [[r k CNRYa]]", "txn - [[r k nil]]")]
    [TestCase(
        "list-append", "txn - [[append k {0}]]", "txn - [[r k [CNRYa]] [r m []]]", "txn - [[r k []] [r m [CNRYa]]]")]
    [TestCase("queue", "enqueue k {0}", "drain k [CNRYa]", "drain k [CNRYz]")]
    public void Only_the_replica_may_answer_without_the_skipped_write(
        string model, string write, string stale, string wrong)
    {
        Assert.That(
            (IsInvalid(stale, true), IsInvalid(stale, false), IsInvalid(wrong, true)), Is.EqualTo((false, true, true)));

        bool IsInvalid(string read, bool isServed)
        {
            var context = Skip(Write(Store, write).Calls(read), "n1", isServed);
            return LoggedRun.CheckAgain(context, LoggedRun.CreateChecker(model)).Verdict == Verdict.Invalid;
        }

        string Store(string value) => model switch
        {
            "register" => Text("k", value),
            "rw-register" => Field("h", "k", value),
            _ => Item("k", value[^1] - 'a', value),
        };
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

    private static LoggedRun Write(Func<string, string> row, string call) => new LoggedRun()
        .Entry(1, 2, row("CNRYa")).Calls(call.Replace("{0}", "CNRYa", StringComparison.Ordinal))
        .Entry(3, 4, row("CNRYb")).Calls(call.Replace("{0}", "CNRYb", StringComparison.Ordinal));

    private static ExplanationContext Skip(LoggedRun run, string node, bool isServed)
    {
        var context = run.CreateContext(new SkippedEntriesExplanation());
        LogProofs.Apply(context, corrections =>
        {
            var damage = new SkippedWrites(corrections, node, new(corrections.Replay, [run.Log[1]], _ => true));
            damage.CorrectReads(_ => isServed);
            context.Excuse(damage.Explains);
            return 1;
        });
        return context;
    }
}
