using System.Buffers.Text;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Explanations.Steps;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Verdicts;
using static Elastickv.Jepsen.Checker.Tests.Explanations.Writes.TestRows;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

/// <summary>What a step may do under a proven trigger, and what it still may not.</summary>
internal sealed class TriggeredStepsTests
{
    private static readonly MissedWritesExplanation Late = new() { Because = RaceReason.LateCommit };

    [TestCase("read y [[EXISTS y.a 0]]", ExpectedResult = true)]
    [TestCase("read y [[TYPE y.a none]]", ExpectedResult = true)]
    [TestCase("read y [[GET y.a nil]]", ExpectedResult = true)]
    [TestCase("read y [[SCARD y.a 0]]", ExpectedResult = true)]
    [TestCase("command y [[PEXPIRE y.a 0 0]]", ExpectedResult = true)]
    [TestCase("command y [[LTRIM y.a 0 1 OK]]", ExpectedResult = true)]
    [TestCase("multi y [[EXISTS y.a 0] [GET y.b CNRYo]]", ExpectedResult = true)]
    [TestCase("multi y [[EXISTS y.a 0] [GET y.b nil]]", ExpectedResult = false, Description = "another key")]
    [TestCase("command y [[DEL y.a y.b 0]]", ExpectedResult = false, Description = "another key")]
    [TestCase("read y [[GET y.a CNRYz]]", ExpectedResult = false, Description = "invented")]
    [TestCase("read y [[SMEMBERS y.a [m m]]]", ExpectedResult = false, Description = "invented")]
    [TestCase("read y [[SCARD y.a 2]]", ExpectedResult = false, Description = "invented")]
    [TestCase("read y [[SISMEMBER y.a n 1]]", ExpectedResult = false, Description = "invented")]
    [TestCase("command y [[SETNX y.a CNRYb 1]]", ExpectedResult = false, Description = "no entry")]
    [TestCase("command y [[RENAME y.a y.c OK]]", ExpectedResult = false, Description = "no entry")]
    public bool A_wrong_step_is_accepted_only_when_a_late_commit_explains_it(string call)
    {
        Assert.That(IsAccepted(Replace(overtaker: 50, call), Late), Is.False, "without the trigger");
        return IsAccepted(Replace(overtaker: 52, call), Late);
    }

    [TestCase(52UL, null, "", ExpectedResult = true)]
    [TestCase(50UL, null, "", ExpectedResult = false, Description = "no late commit")]
    [TestCase(52UL, null, "other", ExpectedResult = false, Description = "invented")]
    [TestCase(52UL, "CNRYa", "", ExpectedResult = false, Description = "The source never vanished.")]
    public bool A_rename_may_store_an_empty_string_if_a_late_commit_removes_its_source(
        ulong overtaker, string? left, string stored)
    {
        var run = CreateSet().Entry(2, overtaker, "other=").Entry(2, 51, Text("y.b", left))
            .Entry(52, 53, Text("y.c", stored))
            .Calls($"command y [[{(left is null ? "DEL y.b 1" : $"SET y.b {left} OK")}]]",
                "command y [[RENAME y.b y.c OK]]")
            .Calls("read y [[GET y.c \"\"]]");
        return IsAccepted(run, Late);
    }

    [TestCase(50UL, 0, ExpectedResult = false)]
    [TestCase(52UL, 1, ExpectedResult = false)]
    [TestCase(52UL, 0, ExpectedResult = true)]
    public bool With_several_groups_one_log_must_prove_that_the_commit_was_late(ulong overtaker, int group)
    {
        var run = Replace(overtaker, "read y [[EXISTS y.a 0]]");
        run.Groups.Add(new(run.Log.GetRange(1, group), null, []));
        run.Log.RemoveRange(1, group);
        return IsAccepted(run, Late);
    }

    [TestCase("SETEX y.a 9 CNRYa OK", "CNRYa", ExpectedResult = false, Description = "Its deadline is lost.")]
    [TestCase("SETEX y.a 9 CNRYa OK", "9", ExpectedResult = false)]
    [TestCase("SET y.a CNRYa XX OK", "m", ExpectedResult = false)]
    [TestCase("SET y.a CNRYa GET nil", "m", ExpectedResult = false)]
    [TestCase("SET y.a CNRYa NX nil", "m", ExpectedResult = true)]
    [TestCase("SET y.a CNRYa XX nil", "m", ExpectedResult = true)]
    [TestCase("SETNX y.a CNRYa 1", "m", ExpectedResult = false)]
    [TestCase("SETNX y.a CNRYa 0", "m", ExpectedResult = true)]
    [TestCase("SETNX y.a CNRYa 0", "other", ExpectedResult = false)]
    [TestCase("INCR y.a 1", "1", ExpectedResult = true)]
    [TestCase("INCR y.a 2", "1", ExpectedResult = false)]
    [TestCase("INCR y.a 1", "2", ExpectedResult = false)]
    [TestCase("INCR y.a 1] [INCR y.a 2", "2", ExpectedResult = true)]
    public bool A_string_beside_old_rows_must_be_the_one_that_was_sent(string commands, string stored) =>
        IsAccepted(Write(commands, Text("y.a", stored)), Sends("* on a set"));

    /// <summary>The entry has the field f with 7, the score 7 of z, and the item i.</summary>
    [Test]
    public void An_element_that_was_sent_must_be_in_the_entry(
        [Values(
            "HSET y.a f 7 1|HSET y.a f 7 g 7 2", "HMSET y.a f 7 OK|HMSET y.a f 8 OK",
            "HINCRBY y.a f 2 9|HINCRBY y.a g 2 9",
            "ZADD y.a 7 z 1|ZADD y.a 8 z 1", "ZADD y.a NX 8 z 0|ZADD y.a NX 8 x 0",
            "ZINCRBY y.a 2 z \"9\"|ZINCRBY y.a 2 x \"9\"",
            "SADD y.a m 0|SADD y.a m n 1", "LPUSH y.a i 1|LPUSH y.a j 1",
            "XTRIM y.a MAXLEN 1 0|XADD y.a \"1-1\" f 7 \"1-1\"",
            "RPUSH y.a j i 2] [LPOP y.a j|RPUSH y.a i j 2] [LPOP y.a i",
            "RPUSH y.a i j 2] [RPOP y.a j|RPUSH y.a j i 2] [RPOP y.a i",
            "RPUSH y.a j 1] [LTRIM y.a 0 0 OK|RPUSH y.a j 1] [LREM y.a 0 k 0",
            "SADD y.a n 1] [SREM y.a n 1|SADD y.a n 1] [SREM y.a k 0",
            "HSET y.a g 7 1] [HDEL y.a g 1|HSET y.a g 7 1] [HDEL y.a k 0",
            "ZADD y.a 7 x 1] [ZREM y.a x 1|ZADD y.a 7 x 1] [ZREM y.a k 0",
            "SADD y.a n 1] [EXPIRE y.a 0 1|SADD y.a n 1] [EXPIRE y.a 99 1",
            "SADD y.a n 1] [DEL y.a 1|SADD y.a n 1] [PEXPIRE y.a 99999 1",
            "SADD y.a n [[error WRONGTYPE]]|SADD y.a n 1] [SCARD y.a 1")]
        string pair)
    {
        string[] rows = [Field("y.a", "f", "7"), .. Score("y.a", "z", 7), Item("y.a", 0, "i")];
        var accepted = pair.Split('|').Select(
            commands => IsAccepted(Write($"SREM y.a f z i 7 0] [{commands}", rows), Sends("SREM in MULTI on a set")));

        Assert.That(accepted, Is.EqualTo([true, false]));
    }

    [TestCase("DEL in MULTI on a set", ExpectedResult = true)]
    [TestCase("SET in MULTI on a set", ExpectedResult = true)]
    [TestCase("SET after DEL in MULTI on a set", ExpectedResult = true)]
    [TestCase("DEL after SET in MULTI on a set", ExpectedResult = false)]
    [TestCase("EXISTS in MULTI on a set", ExpectedResult = false)]
    [TestCase("DEL on a set", ExpectedResult = false)]
    [TestCase("DEL in MULTI on an e* set", ExpectedResult = false)]
    [TestCase("* on an absent key", ExpectedResult = false)]
    public bool Any_write_of_the_key_can_be_the_trigger(string trigger) => IsAccepted(
        Write("EXISTS y.a 1] [PEXPIRE y.a 0 1] [SET y.a CNRYa OK] [DEL y.c 0", Text("y.a", "CNRYa")), Sends(trigger));

    [TestCase("SET * a set", ExpectedResult = false)]
    [TestCase("DEL * a string", ExpectedResult = false)]
    [TestCase("SET * a set|DEL * a string", ExpectedResult = true)]
    public bool Each_wrong_key_of_a_step_needs_a_trigger(string triggers) =>
        IsAccepted(Write("SET y.a CNRYa OK] [DEL y.b 1", Text("y.a", "CNRYa")), Sends(triggers.Split('|')));

    [TestCase("nothing", ExpectedResult = false)]
    [TestCase("step", ExpectedResult = true)]
    [TestCase("refusal", ExpectedResult = true)]
    [TestCase("leader not found", ExpectedResult = true)]
    [TestCase("write conflict", ExpectedResult = false)]
    public bool A_table_may_be_missing_only_if_its_write_can_have_failed(string beside)
    {
        var run = LoggedRun.Read("table");
        if (beside == "step")
            run.During(new RunSketch().Step(78, "bootstrap"));
        if (beside == "refusal")
            run.Entry(2, 1, $"!ddb|meta|table|{Base64Url.EncodeToString("jepsen-i126-lifecycle-no-table"u8)}=");
        if (beside.Contains(' ', StringComparison.Ordinal))
        {
            var rival = run.History[4] with { Process = 1, Key = "other", Value = run.History[0].Value };
            run.History.InsertRange(5, rival, rival with { Type = OperationType.Fail, Error = beside });
            for (var at = 0; at < run.History.Count; at++)
                run.History[at] = run.History[at] with { Index = at };
        }

        return IsAccepted(run, Sends("CreateTable whose write failed"), "dynamodb");
    }

    [Test]
    public void A_race_of_items_does_not_explain_a_value_that_was_sent_and_not_stored()
    {
        var writes = LoggedRun.ReadHistory("crossed-items")
            .FindAll(one => one is { Type: OperationType.Ok, Function: "request" }
            && $"{one.Value[0][1]}".Contains("CNRY", StringComparison.Ordinal));
        Assert.That(writes, Is.Not.Empty);
        foreach (var write in writes)
        {
            var (run, step) = (LoggedRun.Read("crossed-items"), write.Value[0]);
            var other = OperationValue.Of(step[1].Text!.Replace("CNRY", "YRNC", StringComparison.Ordinal));
            foreach (var part in run.History.FindAll(one => one.Value[0][1] == step[1]))
            {
                var edited = OperationValue.Of(step[0], other, part.Value[0][2]);
                run.History[(int)part.Index] = part with { Value = OperationValue.Of([edited]) };
            }

            Assert.That(IsAccepted(run, Late, "dynamodb"), Is.False, $"{write}");
        }
    }

    private static WrongStepsExplanation Sends(params string[] requests) => new() { Requests = [.. requests] };

    private static LoggedRun CreateSet() => new LoggedRun()
        .Entry(1, 2, Member("y.a", "m"), Header("st", "y.a", 1), Text("y.b", "CNRYo"))
        .Calls("multi y [[SADD y.a m 1] [SET y.b CNRYo OK]]", "read y [[GET y.c nil]]");

    /// <summary>A string replaces the set beside another call.</summary>
    private static LoggedRun Replace(ulong overtaker, string call) => CreateSet().Entry(2, overtaker, "other=")
        .Entry(2, 51, Text("y.a", "CNRYa"), Member("y.a", "m", null), Header("st", "y.a", null))
        .Calls("command y [[SET y.a CNRYa OK]]", call).Calls("read y [[GET y.c nil]]");

    /// <summary>A transaction leaves the set's rows beside its own, and a later one shows two types.</summary>
    private static LoggedRun Write(string commands, params string[] rows) => CreateSet().Entry(2, 3, rows)
        .Calls($"multi y [[{commands}]]").Calls("multi y [[TYPE y.a set] [TYPE y.a string]]");

    private static bool IsAccepted(LoggedRun run, IssueExplanation entry, string model = "redis")
    {
        var (before, after) = run.Check(model, entry);
        Assert.That(before, Is.EqualTo(Verdict.Invalid));
        return after == Verdict.Valid;
    }
}
