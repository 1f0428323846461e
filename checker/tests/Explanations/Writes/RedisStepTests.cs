using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Explanations.Steps;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using static Elastickv.Jepsen.Checker.Tests.Explanations.Writes.TestRows;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

/// <summary>One request between given rows, a minute into a run. Known issues list the names of wrong steps.</summary>
internal sealed class RedisStepTests
{
    private const long Origin = 1_700_000_000_000;

    /// <summary>The rows of the key a, unless their name has another.</summary>
    private static readonly Dictionary<string, string[]> Parts = new(StringComparer.Ordinal)
    {
        ["v"] = [Text("a", "v")],
        ["w"] = [Text("a", "w")],
        ["old-v"] = ["!redis|str|a=v"],
        ["b=v"] = [Text("b", "v")],
        ["-b"] = [Text("b", null)],
        ["m"] = [Member("a", "m")],
        ["n"] = [Member("a", "n")],
        ["-m"] = [Member("a", "m", null)],
        ["0"] = [Header("st", "a", 0)],
        ["1"] = [Header("st", "a", 1)],
        ["2"] = [Header("st", "a", 2)],
        ["-1"] = [Header("st", "a", null)],
        ["zset"] = [.. Score("a", "m", 1), Header("zs", "a", 1)],
        ["hash"] = [Field("a", "f", "7"), Header("hs", "a", 1)],
        ["list"] = [.. Push("a", 0, "x"), .. Push("a", 1, "y")],
        ["-list"] = [$"!lst|meta|d|{Sized("a")}x", $"!lst|meta|d|{Sized("a")}y"],
        ["[x]"] = Push("a", 0, "x"),
        ["[y]"] = [Item("a", 0, "y"), $"!lst|meta|d|{Sized("a")}y={Number(0)}{Number(1)}"],
        ["popped"] = Pop("a", 0, "z")[1..],
        ["expired"] = [Expire("a", 10)],
        ["ttl"] = [Expire("a", 900)],
        ["-ttl"] = ["!redis|ttl|a"],
    };

    [TestCase("", "command [SADD a m 1]", "m 1", null)]
    [TestCase("", "command [SADD a m 1]", "", "SADD on an absent key: nothing is stored")]
    [TestCase("", "command [SADD a m 1]", "m 2", "SADD on an absent key: the stored length is wrong")]
    [TestCase("", "command [SADD a m 1]", "m 1 ttl", "SADD on an absent key: the stored TTL is wrong")]
    [TestCase("", "command [SADD a m n 2]", "m 1", "SADD on an absent key: the stored value is wrong")]
    [TestCase("", "command [SADD a m 1]", "m 1 b=v", StepEffects.Unrequested)]
    [TestCase("", "command [SADD a m 1]", "n 1", "SADD on an absent key: " + StepEffects.Invented)]
    [TestCase("m 1", "command [SADD a n 1]", "n -m", "SADD on a set: the stored value is wrong")]
    [TestCase("m 1", "command [SADD a n 1]", "n", "SADD on a set: the stored length is wrong")]
    [TestCase("m 1 ttl", "command [SADD a n 1]", "n 2 -ttl", "SADD on a set: the stored TTL is wrong")]
    [TestCase("m 1", "command [SET a v OK]", "v -1", "SET on a set: old rows stay")]
    [TestCase("m 1", "command [DEL a 1]", "-1", "DEL on a set: old rows stay")]
    [TestCase("zset", "script [SET a v OK] [GET a v]", "v", "SET in a script on a sorted set: old rows stay")]
    [TestCase("m 1", "multi [DEL a 1] [SADD a n 1]", "n", "SADD in MULTI on a deleted set: old rows stay")]
    [TestCase("m 1", "multi [DEL a 1] [SADD a n 1]", "2", "SADD in MULTI on a deleted set: the stored value is wrong")]
    [TestCase("m 1", "multi [SADD a n 1] [SREM a x 0]", "n", "SADD in MULTI on a set: the stored length is wrong")]
    [TestCase("m 1", "multi [SREM a x 0] [SCARD a 1]", "2", "SREM in MULTI on a set: the stored length is wrong")]
    [TestCase("m 1 expired", "command [SADD a n 1]", "n 2 -ttl", "SADD on an expired key: old rows stay")]
    [TestCase("m 1 expired", "command [SADD a n 1]", "n -m 1 expired", "SADD on an expired key: old rows stay")]
    [TestCase("0", "command [SADD a m 1]", "m", "SADD on an emptied set: the stored length is wrong")]
    [TestCase("0 expired", "command [SADD a m 1]", "", "SADD on an expired key: nothing is stored")]
    [TestCase("0 expired", "command [DEL a 0]", "1", "DEL on an emptied set: the stored length is wrong")]
    [TestCase("b=v", "command [RENAME b a OK]", "w", "RENAME on an absent key: " + StepEffects.Invented)]
    [TestCase("v", "read [GET a nil]", "", "GET on a string: nothing is found")]
    [TestCase("m n 2", "read [SCARD a 1]", "", "SCARD on a set: the reply is wrong")]
    [TestCase("v", "multi [EXISTS a 0] [GET a w]", "", "GET in MULTI on a string: " + StepEffects.Invented)]
    [TestCase("m n 1", "read [SCARD a 1]", "", null)]
    [TestCase("m n 0", "read [SCARD a 1]", "", "SCARD on a damaged key: the reply is wrong")]
    [TestCase("m n 0", "read [SMEMBERS a [m]]", "", null)]
    [TestCase("m n 1", "read [SMEMBERS a [m]]", "", "SMEMBERS on a damaged key: the reply is wrong")]
    [TestCase("m 2 b=v", "command [DEL a b 2]", "-b", null)]
    [TestCase("m 2 b=v", "command [DEL a b 2]", "", "DEL on a string: nothing is stored")]
    [TestCase("m 2 b=v", "multi [DEL a b 2]", "", null)]
    [TestCase("m 2 b=v", "command [RENAME a b OK]", "", null)]
    [TestCase("m 2 b=v", "multi [EXISTS a b 2] [GET b nil]", "", "GET in MULTI on a string: nothing is found")]
    public void A_wrong_step_is_named_by_its_command_key_and_effect(
        string held, string call, string written, string? name)
    {
        var (step, before) = (Parse(call).Steps.Single(), Write(RowSet.Empty, held));

        var result = step.Check(before, Write(before, written), LooseKeys.None);

        Assert.That(result.Fault?.Name, Is.EqualTo(name));
        Assert.That(result.HasWrongRows, Is.EqualTo(name is not null && !step.IsReadOnly));
        new[] { name is null ? null : $"{step}: {result.Fault!.Describe()}" }.AssertSnapshot();
    }

    [TestCase("[EXPIRE a 9 1]", "[EXPIRE a 9 2]")]
    [TestCase("[DEL a 1]", "[DEL a 2]")]
    [TestCase("[SADD a m 1]", "[SADD a m 2]")]
    [TestCase("[HSET a f 7 1]", "[HSET a f 7 2]")]
    [TestCase("[HINCRBY a f 1 8]", "[HSET a f 1 0]")]
    [TestCase("[ZINCRBY a 2 m \"3\"]", "[ZADD a 2 m 0]")]
    [TestCase("[ZADD a NX 2 m 0] [ZCARD a 1]", "[ZADD a NX 2 x 0] [ZCARD a 1]")]
    [TestCase("[SADD a m 1] [SADD a y [[error WRONGTYPE]]]", "[SADD a x 1] [SADD a y [[error WRONGTYPE]]]")]
    [TestCase("[HSET a f 7 1] [GET a [[error WRONGTYPE]]]", "[HSET a g 7 1] [GET a [[error WRONGTYPE]]]")]
    [TestCase("[HSET a f 7 1] [SET a v NX nil]", "[HSET a g 7 1] [SET a v NX nil]")]
    [TestCase("[HSET a f 7 1] [SETNX a v 0]", "[HSET a g 7 1] [SETNX a v 0]")]
    public void A_key_of_several_types_still_bounds_replies_and_rows(string right, string wrong)
    {
        var rows = Write(RowSet.Empty, "m n 2 hash zset");

        Assert.That(Parse($"multi {right}").Steps[0].Check(rows, rows, LooseKeys.None).Fault, Is.Null);
        Assert.That(Parse($"multi {wrong}").Steps[0].Check(rows, rows, LooseKeys.None).Fault, Is.Not.Null);
    }

    [TestCase("m 1", "[SETEX a 840 v OK]", "old-v ttl", ExpectedResult = true)]
    [TestCase("m 1", "[SETEX a 840 v OK]", "old-v expired", ExpectedResult = false)]
    [TestCase("m 1", "[SETEX a 840 v OK]", "v", ExpectedResult = false)]
    [TestCase("m 1", "[SET a v EX 840 OK]", "old-v expired", ExpectedResult = false)]
    [TestCase("m 1 expired", "[SADD a n 1]", "n 2", ExpectedResult = true)]
    [TestCase("m 1", "[SADD a n 1]", "n 2 expired", ExpectedResult = false)]
    public bool A_listed_trigger_excuses_no_lost_or_invented_deadline(string held, string command, string written)
    {
        var rows = Write(RowSet.Empty, held);
        return Parse($"command {command}").Steps[0].Check(rows, Write(rows, written), new(["a"], [], 1)).Fault is null;
    }

    [TestCase("v", "w", "[GET a w]", ExpectedResult = true)]
    [TestCase("v", "w", "[GET a nil]", ExpectedResult = false)]
    [TestCase("v", "w", "[EXISTS a 0]", ExpectedResult = true)]
    [TestCase("m 1", "n 2", "[SCARD a 2]", ExpectedResult = true)]
    [TestCase("m 1", "n 2", "[SCARD a 0]", ExpectedResult = true)]
    [TestCase("m 1", "n 2", "[SMEMBERS a [n]]", ExpectedResult = true)]
    [TestCase("m 1", "n 2", "[SISMEMBER a x 1]", ExpectedResult = false)]
    [TestCase("m 1", "2", "[SISMEMBER a x 1]", ExpectedResult = true)]
    public bool A_read_may_mix_the_rows_from_both_sides_of_a_late_commit(string held, string late, string read)
    {
        var rows = Write(RowSet.Empty, held);
        return Parse($"read {read}").Steps[0].Check(rows, rows, new(["a"], [rows, Write(rows, late)], 0)).Fault is null;
    }

    [TestCase("[SADD a m 1] [GET b nil]", ExpectedResult = true)]
    [TestCase("[LPOP a 1 [x]]", ExpectedResult = true)]
    [TestCase("[SET a v OK]", ExpectedResult = true)]
    [TestCase("[SADD a m 0] [GET b v] [LTRIM c 0 1 OK] [INCR b [[error ERR]]]", ExpectedResult = false)]
    public bool Only_the_reply_to_a_write_reports_a_change(string commands) =>
        Parse($"multi {commands}").Steps[0].ReportsChange;

    [TestCase("", "an absent key")]
    [TestCase("m 1 ttl", "a set")]
    [TestCase("0", "a set|an emptied set")]
    [TestCase("zset expired", "a sorted set|an expired sorted set")]
    public void A_trigger_names_each_state_that_fits_the_rows(string held, string states) => Assert.That(
        Parse("command [EXPIRE a 0 1]").Steps[0].ListTriggers(Write(RowSet.Empty, held)).Select(one => one.Name),
        Is.EqualTo(states.Split('|').Select(state => WrongStepsExplanation.NameTrigger($"DEL on {state}"))));

    [TestCase("m 1 expired", "-m -1 -ttl", 60, ExpectedResult = true)]
    [TestCase("m 2 expired", "-m -1 -ttl", 60, ExpectedResult = true)]
    [TestCase("m 1 ttl", "-m -1 -ttl", 100, ExpectedResult = false)]
    [TestCase("m 1 ttl", "-m -1 -ttl", 101, ExpectedResult = true)]
    [TestCase("", "0", 60, ExpectedResult = true)]
    [TestCase("", "m 1 expired", 60, ExpectedResult = false)]
    public bool A_node_may_collect_only_what_can_have_expired(string held, string written, int second)
    {
        var rows = Write(RowSet.Empty, held);
        return Parse("read [GET a nil]").IsInvisible(rows, Write(rows, written), RunSketch.At(second));
    }

    [TestCase("[DEL a 1]", "-list", true, "DEL on a list with several groups: old rows stay")]
    [TestCase("[SET a v OK]", "-list v", true, "SET on a list with several groups: old rows stay")]
    [TestCase("[LTRIM a 1 1 OK]", "-list [y]", true, "LTRIM on a list with several groups: old rows stay")]
    [TestCase("[LTRIM a 1 1 OK]", "-list [y]", false, "LTRIM on a list: the stored value is wrong")]
    [TestCase("[LTRIM a 1 1 OK]", "-list [x]", true, "LTRIM on a list: the stored value is wrong")]
    [TestCase("[DEL a 0]", "-list", true, "DEL on a list: old rows stay")]
    [TestCase("[LPOP a x]", "popped", true, "LPOP on a list: the stored value is wrong")]
    public void Several_groups_are_named_only_if_nothing_is_wrong_but_the_old_items_of_a_list(
        string command, string written, bool hasSeveralGroups, string name)
    {
        var rows = Write(RowSet.Empty, "list");
        var step = Parse($"command {command}", hasSeveralGroups).Steps[0];

        Assert.That(step.Check(rows, Write(rows, written), LooseKeys.None).Fault?.Name, Is.EqualTo(name));
    }

    [Test]
    public void Steps_outside_the_model_are_refused([Values("[FLUSHALL OK]", "[APPEND a b 1]")] string command) =>
        Assert.That(() => Parse($"multi [GET a nil] {command}"), Throws.TypeOf<NotSupportedException>());

    [Test]
    public void A_sequence_has_a_step_for_each_command() =>
        Assert.That(Parse("sequence [SET a v OK] [GET a v]").Steps.Select(step => step.Turn), Is.EqualTo([0, 1]));

    private static string Expire(string key, int second) => $"!redis|ttl|{key}={Number(Origin + (second * 1000))}";

    private static RowSet Write(RowSet rows, string parts) => parts.Length == 0 ? rows
        : rows.With(new LoggedRun().Entry(1, 2, [.. parts.Split(' ').SelectMany(part => Parts[part])]).Log[0].Rows);

    /// <summary>Another key's TTL shows the node's clock, which a fault moves after 100 s.</summary>
    private static RedisRowModel Parse(string call, bool hasSeveralGroups = false)
    {
        var timed = new LoggedRun().Entry(1, 2, Expire("c", 5)).Calls("command y [[EXPIRE c 5 1]]").ToRecord();
        var words = call.Split(' ', 2);
        var history = new LoggedRun().Calls($"{words[0]} y [{words[1]}]").History
            .ConvertAll(one => one with { Time = RunSketch.At(60) });
        return new RedisRowModel(
            CallTable.Pair(new History(history)), new(LogProofs.Read(timed.ToEvidence()), long.MaxValue),
            RunSketch.At(100), timed.RemovePadding)
        {
            HasSeveralGroups = hasSeveralGroups,
        };
    }
}
