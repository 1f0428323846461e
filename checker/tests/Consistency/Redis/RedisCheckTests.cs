using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Checker.Histories.Formats;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Redis;

internal sealed class RedisCheckTests
{
    private const string WrongType = "[[error WRONGTYPE]]";

    [TestCase("command [[SET k a OK]]; read [[GET k a]]", Verdict.Valid)]
    [TestCase("command [[SET k a OK]]; read [[GET k nil]]", Verdict.Invalid)]
    [TestCase("command [[SET k a OK]] @0-9; read [[GET k nil]] @1-2", Verdict.Valid)]
    [TestCase("command? [[RPUSH k a nil]]; read [[LLEN k 0]]; read [[LLEN k 1]]", Verdict.Valid)]
    [TestCase("command? [[RPUSH k a nil]]; read [[LLEN k 2]]", Verdict.Invalid)]
    [TestCase("command! [[RPUSH k a nil]]; read [[LLEN k 1]]", Verdict.Invalid)]
    [TestCase("command [[SADD k a 1]] @0-5; command [[RPUSH k a 1]] @1-6", Verdict.Invalid)]
    [TestCase($"command [[SADD k a 1]] @0-5; command [[RPUSH k a {WrongType}]] @1-6", Verdict.Valid)]
    [TestCase("command [[SET a v OK]] @0-1; command [[RENAME a b OK]] @2-9; read [[GET b v]] @3-4; read [[GET a v]] @5-6", Verdict.Invalid)]
    [TestCase("multi [[SET a v OK] [SET b v OK]] @0-9; multi [[GET a v] [GET b nil]] @1-2", Verdict.Invalid)]
    [TestCase("script [[SET a v OK] [SET b v OK]] @0-9; script [[GET a v] [GET b nil]] @1-2", Verdict.Invalid)]
    [TestCase(
        "command [[RPUSH k a 1]]; command [[LPOP k a]]; read [[TYPE k list]]; read [[TYPE k none]]", Verdict.Valid)]
    [TestCase("command [[SADD k a 1]]; command [[SREM k a 1]]; read [[SCARD k 1]]", Verdict.Invalid)]
    [TestCase("command [[SET k a OK]]; command [[FLUSHALL OK]]; read [[GET k nil]]", Verdict.Valid)]
    [TestCase("command [[SET k a PX 2000 OK]] @0-1; read [[GET k nil]] @100-101", Verdict.Invalid)]
    [TestCase("command [[SET k a PX 2000 OK]] @0-1; read [[GET k nil]] @1900-1901; read [[GET k a]] @2100-2101",
        Verdict.Valid)]
    [TestCase("command [[SET k a PX 2000 OK]] @0-1; read [[GET k a]] @100-101; read [[GET k a]] @3000-3001",
        Verdict.Invalid)]
    [TestCase("command [[SET k a EX 100 OK]]; read [[TTL k 50]]", Verdict.Invalid)]
    [TestCase("command [[SET k a OK]]; command [[APPEND k b 2]]; read [[GET k ab]]", Verdict.Unknown)]
    [TestCase("0:command [[SET k a OK]]; 0:command [[SELECT 1 OK]]; 0:read [[GET k nil]]", Verdict.Unknown)]
    [TestCase("sequence [[SET k a OK] [GET k b]]; command [[SET k b OK]]", Verdict.Unknown)]
    [TestCase("command [[SET k a PX 1000 OK]] @0-1; multi [[GET k a] [GET k nil]] @1000-1001", Verdict.Invalid)]
    [TestCase("command [[SET k a PX 1000 OK]] @0-1; multi [[GET k nil] [GET k a]] @1000-1001", Verdict.Invalid)]
    [TestCase("command [[SET k a PX 1000 OK]] @0-1; multi [[GET k nil] [GET k nil]] @1000-1001", Verdict.Valid)]
    [TestCase("""command [[ZADD k 1 10 1]]; read [[ZRANGE k 0 -1 WITHSCORES ["1e1" "1"]]]""", Verdict.Invalid)]
    [TestCase("""command [[ZADD k 1 10 1]]; read [[ZRANGE k 0 -1 WITHSCORES ["10" "1.0"]]]""", Verdict.Valid)]
    [TestCase("command [[SET k a EX 9223372036854775 [[error ERR]]]]; read [[EXISTS k 0]]", Verdict.Valid)]
    [TestCase("command [[SET k a EX 9000000000000000 OK]]; read [[TTL k 9000000000000000]]", Verdict.Unknown)]
    public void Shared_keys_are_checked_for_linearizability(string history, Verdict expected)
    {
        var result = CallScript.Check(RedisHistory.ModelName, history);

        Assert.That(result.Verdict, Is.EqualTo(expected));
        Assert.That(result.Findings.Select(finding => finding.Kind), Has.None.EqualTo(RedisHistory.Incompatible));
    }

    [TestCase("script", long.MaxValue, long.MinValue, ExpectedResult = Verdict.Valid)]
    [TestCase("script", long.MaxValue - 2, long.MaxValue, ExpectedResult = Verdict.Valid)]
    [TestCase("script", (1L << 53) + 1, 1L << 53, ExpectedResult = Verdict.Valid)]
    [TestCase("script", 1L << 53, (1L << 53) + 1, ExpectedResult = Verdict.Invalid)]
    [TestCase("multi", long.MaxValue, long.MinValue, ExpectedResult = Verdict.Invalid)]
    public Verdict A_script_rounds_large_integers_to_doubles(string function, long sum, long reply) =>
        CallScript.Check(RedisHistory.ModelName, $"{function} [[HINCRBY k f {sum} {reply}] [HLEN k 1]]").Verdict;

    [Test]
    public void A_key_may_expire_at_any_time_after_a_clock_fault()
    {
        const string History = "command [[SET k a EX 100 OK]] @0-1; read [[GET k nil]] @10-11";

        var result = CallScript.Check(RedisHistory.ModelName, History,
            new CheckRequest { ClocksUntil = 5 * CallScript.Millisecond });

        Assert.That(result.Verdict, Is.EqualTo(Verdict.Valid));
    }

    [TestCase("[SET k a OK] [RENAME k k OK] [TYPE k none] [GET k nil]", "RENAME of a key to itself")]
    [TestCase("[SET k a OK] [RENAME k k OK] [INCR k 1]", "RENAME of a key to itself")]
    [TestCase("[SADD k a b 2] [SREM k a a 2] [SCARD k 0]", "SREM with a repeated name")]
    [TestCase("[RPUSH k a b 2] [LTRIM k 0 0 OK] [LRANGE k 0 -1 [b]]", "LTRIM leaves the wrong contents")]
    [TestCase("[RPUSH k a 1] [LLEN k 2] [DEL k 1] [RPUSH k a 1] [LLEN k 2] [SET k 1 OK] [INCR k 3]",
        "RPUSH leaves the wrong length, INCR returns the wrong reply")]
    [TestCase("[SADD k a 1] [INCR k 1]", "INCR is not rejected")]
    [TestCase("[SET k a OK] [RENAME k k OK] [GET k b]", "RENAME leaves the wrong contents")]
    [TestCase("[SADD k a b 2] [SREM k a a 3]", "SREM returns the wrong reply")]
    [TestCase("[SADD k a b 2] [SREM k a a 2] [EXPIRE k 9 0] [SISMEMBER k b 0]",
        "SREM with a repeated name, SISMEMBER returns the wrong reply")]
    [TestCase("[SADD k a 1] [SREM k a 1] [SMEMBERS k [a]]", "SREM leaves the wrong contents")]
    [TestCase("""[XADD k "1-1" f a "1-1"] [FLUSHALL OK] [XLEN k 1]""", "FLUSHALL leaves keys")]
    [TestCase("[SET k a OK] [FLUSHALL OK] [GET k a]", "FLUSHALL leaves the wrong contents")]
    [TestCase("[SET k a OK] [SET k b NX GET b]", "SET NX GET returns the wrong reply in another case")]
    [TestCase("[HSET k f a 1] [HINCRBY k f 1 1]", "HINCRBY is not rejected in another case")]
    [TestCase("[SET k 1 EX 99 OK] [INCR k 2] [PTTL k -1]", "INCR leaves the wrong TTL")]
    public void A_difference_without_concurrency_is_named_once(string steps, string expected)
    {
        var result = CallScript.Check(RedisHistory.ModelName, $"sequence [{steps}]");

        Assert.That(result.Findings.Select(finding => finding.Kind), Has.All.EqualTo(RedisHistory.Incompatible));
        Assert.That(string.Join(", ", result.Findings.Select(finding => finding.Variant)), Is.EqualTo(expected));
    }

    [TestCase("command [[DEL k 0]]; script [[SCARD k 0] [SET k a OK] [SADD k b 1]]; read [[SMEMBERS k [b]]]",
        "a script gets WRONGTYPE only once")]
    [TestCase("command [[DEL k 0]]; script [[SCARD k 0] [SET k a OK] [SADD k b 1]]; read [[SMEMBERS k [c]]]",
        "SMEMBERS returns the wrong reply")]
    [TestCase($"command [[SET k a OK]]; script [[SADD k a {WrongType}] [SADD k b 1]]", "SADD is not rejected")]
    [TestCase("command [[SET k a OK]]; script [[GET k a] [SADD k b 1]]", "SADD is not rejected")]
    [TestCase($"multi [[RPUSH k a b 2] [SET s v OK]]; script [[RPOPLPUSH k s {WrongType}]]; read [[LLEN k 1]]",
        "RPOPLPUSH in a script loses the element")]
    [TestCase($"multi [[RPUSH k a b 2] [SET s v OK]]; command [[RPOPLPUSH k s {WrongType}]]; read [[LLEN k 1]]",
        "LLEN returns the wrong reply")]
    [TestCase("command [[SADD k a 1]]; multi [[DEL k 1]]; read [[SCARD k 1]]", "SCARD returns the wrong reply")]
    public void On_shared_keys_a_deviation_explains_only_its_own_effect(string history, string expected) => Assert.That(
        CallScript.Check(RedisHistory.ModelName, history).Findings.Select(finding => finding.Subject),
        Is.EqualTo(new[] { expected }));

    [TestCase("multi", "NaN", ExpectedResult = FindingFact.NanInMulti)]
    [TestCase("multi", "\"0\"", ExpectedResult = null)]
    [TestCase("sequence", "NaN", ExpectedResult = null)]
    public FindingFact? A_score_that_is_no_number_is_a_fact_only_in_a_transaction(string function, string reply) =>
        CallScript.Check(RedisHistory.ModelName, $"""{function} [[ZINCRBY k inf m inf] [ZINCRBY k "-inf" m {reply}]]""")
            .Findings.Single().Fact;

    /// <summary>Both histories are the same requests, recorded from elastickv d9a031d and from Redis 8.8.0.</summary>
    [Test]
    public void The_recorded_replies_of_elastickv_show_its_bugs() => Assert.That(
        CheckRecorded("redis-elastickv.jsonl").Findings.Select(finding => finding.Variant),
        Is.EquivalentTo(new[]
        {
            "HDEL with a repeated name", "SREM with a repeated name", "RENAME of a key to itself",
                "FLUSHDB leaves keys",
            "an emptied list is not deleted",
        }));

    [Test]
    public void The_recorded_replies_of_Redis_are_valid() =>
        Assert.That(CheckRecorded("redis-8.8.jsonl").Verdict, Is.EqualTo(Verdict.Valid));

    private static CheckResult CheckRecorded(string file)
    {
        using var input =
            HistoryInput.Read(typeof(RedisCheckTests).Assembly.GetManifestResourceStream($"redis/{file}")!, file);
        var check = (IFileHistoryCheck)HistoryModelCatalogue.Find(RedisHistory.ModelName)!.Begin(new CheckRequest());
        check.ReadAll(input, _ => { });
        return check.Decide(SearchLimits.Default, CancellationToken.None).Result;
    }
}
