using System.Text;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Consistency.StoredValues;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Explanations.Steps;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Verdicts;
using static Elastickv.Jepsen.Checker.Tests.Explanations.Writes.TestRows;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

/// <summary>What rows mean, and what a request may show of rows that contradict each other.</summary>
internal sealed class StoredValueTests
{
    private const string Stream = "\0\0\0\u0001k";
    private const long Date = 1_000_000_000_000;

    private static readonly (string Meaning, string[] Rows)[] Layouts =
    [
        ("nothing", []),
        ("damaged: only a TTL", [$"!redis|ttl|k={Number(Date)}"]),
        ("string [v]", [Text("k", "v"), $"!redis|ttl|k={Number(Date)}"]),
        ("string [v] with a TTL", ["!redis|str|k=v", $"!redis|ttl|k={Number(Date)}"]),
        ("hash [f v g w]",
            ["!redis|hash|k=\0RH\u0001" + Proto(1, Proto(1, "g") + Proto(2, "w")) + Proto(1,
                Proto(1, "f") + Proto(2, "v"))]),
        ("set [a b]", ["!redis|set|k=\0RS\u0001" + Proto(1, "b") + Proto(1, "a")]),
        ("zset [a 2]", ["!redis|zset|k=\0RZ\u0001" + Proto(1, Proto(1, "a") + "\u0011\0\0\0\0\0\0\0@")]),
        ("zset [c 0 a 2 b 2]",
            [.. Score("k", "a", 2), .. Score("k", "b", 2), .. Score("k", "c", 0), Header("zs", "k", 3)]),
        ("damaged: zset [] with stray rows", [Score("k", "a", 2)[1]]),
        ("damaged: zset [a 2] with stray rows", [Score("k", "a", 2)[0], Header("zs", "k", 1)]),
        ("set [a] with a TTL", [Member("k", "a"), Header("st", "k", 1) + Number(Date)]),
        ("damaged: set [a]", [Member("k", "a"), Header("st", "k", 1) + Number(Date - 1)]),
        ("damaged: string [v] and set [a] with the length 0", [Member("k", "a"), Text("k", "v")]),
        ("damaged: list [a] with stray rows", [.. Push("k", 0, "a"), Item("k", 1, "b"), Item("k", -1, "c")]),
        ("stream [5-2]", [$"!stream|meta|{Stream}={Number(0)}{Number(5)}{Number(2)}"]),
        ("stream [5-2] with a TTL", [$"!stream|meta|{Stream}={Number(0)}{Number(5)}{Number(2)}{Number(Date)}"]),
        ("stream [6-2]", [$"!stream|meta|{Stream}={Number(6)}{Number(2)}{Number(0)}"]),
        ("stream [5-2 [5-2 [f v]]]",
        [
            $"!stream|meta|{Stream}={Number(5)}{Number(2)}{Number(1)}",
            $"!stream|ent|{Stream}{Number(5)}{Number(2)}=\0\0\0\u0001f\0\0\0\u0001v",
        ]),
    ];

    [Test]
    public void Rows_are_read_as_values() => Assert.That(
        Layouts.Select(layout =>
        {
            var rows = RowSet.Empty.With(new LoggedRun().Entry(1, 2, [.. layout.Rows, "other="]).Log[0].Rows);
            var key = new StoredKey(new RedisRows(rows["k"], stored => stored), _ => TimeRange.Any);
            return key.IsLegal ? $"{key}" : $"damaged: {key}";
        }).ToList(),
        Is.EqualTo(Layouts.Select(layout => layout.Meaning)));

    [TestCase("\u001a\u0001a", "'B':'YQ=='")]
    [TestCase(" \u0001", "'BOOL':true")]
    [TestCase("(\u0001", "'NULL':true")]
    [TestCase("2\u0003\n\u0001a", "'SS':['a']")]
    [TestCase(":\u0003\n\u00011", "'NS':['1']")]
    [TestCase("B\u0003\n\u0001a", "'BS':['YQ==']")]
    [TestCase("J\u0005\n\u0003\n\u0001a", "'L':[{'S':'a'}]")]
    [TestCase("R\0", "'M':{}")]
    public void Every_type_of_attribute_is_read(string value, string json) => Assert.That(
        StoredItems.ReadItem(Encoding.Latin1.GetBytes("\0DI\u0001" + Proto(1, Proto(1, "v") + Proto(2, value))))["v"]!
            .ToJsonString().Replace('"', '\''),
        Is.EqualTo($"{{{json}}}"));

    /// <summary>The set has the members a and b, and its header counts four.</summary>
    [TestCase("SCARD y.a 2", "SCARD y.a 3")]
    [TestCase("SCARD y.a 4", "HLEN y.a 4")]
    [TestCase("SCARD y.a 0", "LLEN y.a 2")]
    [TestCase("SCARD y.a -4", "SCARD y.a -5")]
    [TestCase("ZCARD y.a 0", "ZCARD y.a 2")]
    [TestCase("XLEN y.a 0", "XLEN y.a 2")]
    [TestCase("SMEMBERS y.a [a b]", "SMEMBERS y.a [a]")]
    [TestCase("SISMEMBER y.a a 0", "SISMEMBER y.a a 2")]
    [TestCase("HEXISTS y.a a 1", "HEXISTS y.a a 2")]
    [TestCase("TTL y.a 99", "EXISTS y.a 2")]
    [TestCase("PTTL y.a 99", "PEXPIRE y.a 9 2")]
    [TestCase("EXPIRE y.a 9 1", "SETNX y.a a 2")]
    [TestCase("SREM y.a a 1", "SREM y.a a 2")]
    [TestCase("HDEL y.a a 1", "HDEL y.a a 2")]
    [TestCase("ZREM y.a a 1", "ZREM y.a a 2")]
    [TestCase("LREM y.a 0 a 6", "LREM y.a 0 a 7")]
    [TestCase("ZADD y.a XX CH 1 a 1", "ZADD y.a XX 1 a 2")]
    [TestCase("ZADD y.a XX INCR 2 a \"4\"", "ZADD y.a XX INCR 2 a \"5\"")]
    [TestCase("HMGET y.a y.a y.a [a a]] [TYPE y.a none", "HGETALL y.a [a a]] [TYPE y.a none")]
    public void A_reply_on_a_miscounted_set_has_bounds(string allowed, string wrong)
    {
        Assert.That((Check(allowed), Check(wrong)), Is.EqualTo((Verdict.Valid, Verdict.Invalid)));

        static Verdict Check(string call) => new LoggedRun()
            .Entry(1, 2, Member("y.a", "a"), Member("y.a", "b"), Header("st", "y.a", 4))
            .Calls("command y [[SADD y.a a b 2]]", "read y [[GET y.b nil]]").Calls("read y [[SCARD y.a 4]]")
            .Calls($"{(call.Contains("] [", StringComparison.Ordinal) ? "multi" : "command")} y [[{call}]]")
            .Check("redis", new WrongStepsExplanation { Requests = ["SADD on an absent key"] }).After;
    }

    [TestCase("y.a", "SADD on an absent key", false, ExpectedResult = true)]
    [TestCase("y.a", "SADD on an absent key", true, ExpectedResult = false)]
    [TestCase("y.b", "SADD on an absent key", false, ExpectedResult = false)]
    [TestCase("y.a", "SADD on a set", false, ExpectedResult = false)]
    public bool An_unlisted_error_is_explained_while_its_key_is_damaged(string key, string trigger, bool isRepaired)
    {
        var run = new LoggedRun().Entry(1, 2, Member("y.a", "a")).Calls("command y [[SADD y.a a 1]]");
        if (isRepaired)
            run.Entry(2, 3, Member("y.a", "a", null), Text("y.a", "CNRYa")).Calls("command y [[SET y.a CNRYa OK]]");
        return run.Fails($"read y [[SCARD {key} 1]]", "ERR bad header")
            .ExcusesLastFailure(new WrongStepsExplanation { Requests = [trigger] });
    }

    [TestCase("q", "a commit landed *", ExpectedResult = true)]
    [TestCase("p", "a commit landed *", ExpectedResult = false)]
    [TestCase("q", "a longer name *", ExpectedResult = false)]
    public bool An_unlisted_error_is_explained_while_its_queue_is_damaged(string key, string step) => new LoggedRun()
        .Race(Push("q", 0, "CNRYa"), Push("q", 0, "CNRYb")).Calls("enqueue q CNRYa", "enqueue q CNRYb")
        .Fails($"dequeue {key} nil", "ERR bad header").ExcusesLastFailure(new WrongStepsExplanation { Steps = [step] });

    [TestCase("incr k 2", ExpectedResult = "0")]
    [TestCase("incr k 3", ExpectedResult = "")]
    [TestCase("write k \"2\"", ExpectedResult = "0")]
    [TestCase("write k nil", ExpectedResult = "1")]
    [TestCase("add k [m 2]", ExpectedResult = "2")]
    [TestCase("incr k [m 2]", ExpectedResult = "2")]
    [TestCase("add k [m 3]", ExpectedResult = "")]
    [TestCase("enqueue k m", ExpectedResult = "23")]
    [TestCase("add k m", ExpectedResult = "3")]
    [TestCase("remove k m", ExpectedResult = "4")]
    [TestCase("dequeue k m", ExpectedResult = "4")]
    public string A_row_without_a_canary_is_matched_with_its_operation(string call)
    {
        var run = new LoggedRun().Calls(call)
            .Entry(1, 2, Text("k", "2"), "k", Score("k", "m", 2)[0], Member("k", "m"), Member("k", "m", null));
        return string.Concat(run.Log[0].Rows.Index().Where(row => RowValues.IsMadeBy(row.Item, run.History[1]))
            .Select(row => row.Index));
    }

    private static string Proto(int field, string value) => $"{(char)((field << 3) | 2)}{(char)value.Length}{value}";
}
