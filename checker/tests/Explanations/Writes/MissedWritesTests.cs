using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Explanations.Steps;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using static Elastickv.Jepsen.Checker.Tests.Explanations.Writes.TestRows;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

/// <summary>
/// The cuts are single keys of dense runs of the real elastickv. Their entries on the row <c>!other|</c> stand for the
/// commits of other keys that were their snapshots.
/// </summary>
internal sealed class MissedWritesTests
{
    private const string One = "\0\0\0\0\0\0\0\u0001";

    [Test]
    public void A_quarantine_does_not_cover_a_proven_race_that_no_issue_lists()
    {
        var checker = new ModelChecker("redis", "redis");
        var context = LoggedRun.Read("setnx").CreateContext(new MissedWritesExplanation(), checker);
        var area = new ExplanationContext(
            context.Evidence, new ExplainedIssue("K-1", "K-1", []) { Quarantines = ["redis"] });

        Assert.That(QuarantinedChecks.Apply([area], context.Evidence.Current[0]).Verdict, Is.EqualTo(Verdict.Unknown));
        Assert.That(QuarantinedChecks.Apply([area], LoggedRun.CheckAgain(context, checker))
            .Verdict, Is.EqualTo(Verdict.Invalid));
    }

    /// <summary>The race of this cut only spoils one reply, so the key is checked before it and after it.</summary>
    [Test]
    public void An_acknowledged_write_that_is_removed_from_an_explained_key_is_new()
    {
        var history = LoggedRun.ReadHistory("del");
        var seen = history.FindAll(write => write is { Type: OperationType.Ok, Function: "command" }
            && write.Value[0].Items!.Value.Any(word => word.Text?.StartsWith("CNRY", StringComparison.Ordinal) == true
                && history.Exists(read => read is { Type: OperationType.Ok, Function: FunctionName.Read }
                    && read.Value.ToString().Contains(word.Text, StringComparison.Ordinal))));

        Assert.That(seen, Is.Not.Empty);
        foreach (var write in seen)
        {
            var run = LoggedRun.Read("del");
            run.History[(int)write.Index] = write with { Type = OperationType.Fail };
            Assert.That(FindReasons(run, "redis"), Is.Empty, write.ToString());
        }
    }

    [TestCase("c10", ExpectedResult = "LongerName")]
    [TestCase("c2", ExpectedResult = "")]
    public string A_lost_increment_needs_a_longer_name(string other) => FindReasons(
        new LoggedRun().Entry(1, 2, Text(other, "1")).Entry(2, 3, Text("c1", "1")).Entry(2, 4, Text("c1", "1"))
            .Calls("incr c1 1", "incr c1 1").Calls("read c1 1"),
        "counter");

    [TestCase("SETNX y.a CNRYb 1", "!redis|str|y.a=CNRYb", ExpectedResult = "NoFence")]
    [TestCase("HSET y.a f CNRYb 1", "!hs|fld|\0\0\0\u0003y.af=CNRYb !hs|meta|\0\0\0\u0003y.a=" + One, ExpectedResult =
        "")]
    public string A_writer_of_elements_that_ignores_the_fences_is_new(string command, string row) => FindReasons(
        new LoggedRun()
            .Entry(1, 2, "!st|mem|\0\0\0\u0003y.am=", "!st|meta|\0\0\0\u0003y.a=" + One, "!redis|txn-wide-set|y.a=")
            .Entry(1, 3, row.Split(' '))
            .Calls("command y [[SADD y.a m 1]]", $"command y [[{command}]]"),
        "redis");

    [TestCase(2, true, ExpectedResult = "OtherGroup")]
    [TestCase(2, false, ExpectedResult = "")]
    [TestCase(1, true, ExpectedResult = "")]
    public string Write_skew_of_two_transactions_needs_two_groups(int groups, bool isConcurrent)
    {
        string[] calls = ["multi y [[GET y.b nil] [SET y.a CNRYa OK]]", "multi y [[GET y.a nil] [SET y.b CNRYb OK]]"];
        var run = new LoggedRun().Entry(1, 2, Text("y.a", "CNRYa")).Entry(1, 3, Text("y.b", "CNRYb"));
        if (groups == 2)
        {
            run.Groups.Add(new([run.Log[1]], null, []));
            run.Log.RemoveAt(1);
        }

        run = isConcurrent ? run.Calls(calls) : run.Calls(calls[0]).Calls("read y [[GET y.c nil]]", calls[1]);
        return FindReasons(run, "redis");
    }

    [TestCase("r10", ExpectedResult = Verdict.Valid)]
    [TestCase("r2", ExpectedResult = Verdict.Invalid)]
    public Verdict A_dropped_commit_needs_the_lock_of_a_longer_name(string other)
    {
        var run = new LoggedRun().Calls($"write {other} CNRYa").Calls("write r1 CNRYb").Calls("read r1 nil");
        foreach (var (start, row) in new[] { (1UL, Text(other, "CNRYa")), (3UL, Text("r1", "CNRYb")) })
        {
            run.Entry(start, start, row).Entry(start, start + 1, row);
            (run.Log[^2].Phase, run.Log[^1].Phase) = (RequestPhase.Prepare, RequestPhase.Commit);
        }

        run.Groups[0] = run.Groups[0] with { Store = [new(run.Log[0].Rows[0], 2)] };

        Assert.That(
            run.Check("register", new DroppedWritesExplanation { Because = [DropReason.LockAborted] }).After,
            Is.EqualTo(Verdict.Invalid));
        return run.Check("register", new DroppedWritesExplanation { Because = [DropReason.LockHidden] }).After;
    }

    /// <summary>The mechanisms that are needed to leave no violation but named differences, or nothing.</summary>
    private static string FindReasons(LoggedRun run, string model)
    {
        var all = Enum.GetValues<RaceReason>();
        Assert.That(IsInvalid([]), Is.True);
        return IsInvalid(all) ? "" : string.Join(' ', all.Where(reason => IsInvalid(all.Except([reason]))));

        bool IsInvalid(IEnumerable<RaceReason> listed)
        {
            var checker = new ModelChecker(model, model);
            var context = run.CreateContext(new MissedWritesExplanation(), checker);
            new WrongStepsExplanation { Steps = ["SETEX on a hash: old rows stay"] }.Apply(context);
            foreach (var reason in listed)
                new MissedWritesExplanation { Because = reason }.Apply(context);
            return LoggedRun.CheckAgain(context, checker)
                .Violations.Any(one => one.Variant is null && !context.Excuses(one));
        }
    }
}
