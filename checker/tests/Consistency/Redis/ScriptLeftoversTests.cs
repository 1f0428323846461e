using Elastickv.Jepsen.Checker.Consistency.Redis;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Redis;

internal sealed class ScriptLeftoversTests
{
    private const string Deadline = "a script gives a new key an expired deadline";
    private const string Members = "a script brings back the members of a sorted set";
    private const string Expired = "command [[SET k 7 PX 10 OK]]";
    private const string Stored = "command [[ZADD k 1 a 1]]";

    /// <summary>What elastickv answered twice in a row.</summary>
    private const string Recorded = """script [[GET k nil] [INCR k 1] [GET k "1"] [PEXPIRE k 0 0] [GET k "1"]]""";

    [TestCase(Expired, Recorded, Recorded, Deadline)]
    [TestCase(Expired, "script [[SADD k a 1] [TYPE k none]]", "read [[SCARD k 0]]", Deadline)]
    [TestCase(Expired, "script [[RPUSH k a 1] [DEL k 0] [LLEN k 1]]", "read [[PTTL k -2]]", Deadline)]
    [TestCase(Stored, "script [[DEL k 1] [ZADD k 2 b 1] [ZRANGE k 0 -1 [a b]]]", "read [[ZCARD k 2]]", Members)]
    [TestCase("multi [[ZADD k 1 a 1] [PEXPIRE k 10 1]]", "script [[ZADD k 2 b 1] [ZRANGE k 0 -1 [a b]]]",
        "read [[ZCARD k 2]]", Members)]
    public void State_inherited_by_a_new_key_is_a_named_deviation(string first, string second, string third, string name) =>
        Assert.That(Check(first, second, third), Is.EqualTo([name]));

    [TestCase("command [[DEL k 0]]", Recorded, Recorded)]
    [TestCase(Expired, "multi [[INCR k 1] [PEXPIRE k 0 0]]", "read [[GET k nil]]")]
    [TestCase(Expired, "script [[INCR k 1]]", "read [[GET k nil]]")]
    [TestCase(Expired, "script [[INCR k 1] [GET k nil]]", "read [[GET k nil]]")]
    [TestCase(Expired, "script [[SET k a OK] [EXISTS k 0]]", "read [[GET k nil]]")]
    [TestCase(Expired, "command [[INCR k 1]]", "script [[EXISTS k 0]]")]
    [TestCase(Stored, "script [[DEL k 1] [ZRANGE k 0 -1 [a]]]", "read [[ZCARD k 1]]")]
    [TestCase(Stored, "script [[DEL k 1] [ZADD k 2 b 1] [ZRANGE k 0 -1 [c b]]]", "read [[ZCARD k 2]]")]
    [TestCase(Stored, "script [[ZREM k a 1] [ZADD k 2 b 1] [ZRANGE k 0 -1 [a b]]]", "read [[ZCARD k 2]]")]
    [TestCase(Stored, "command [[DEL k 1]]", "script [[ZADD k 2 b 1] [ZRANGE k 0 -1 [a b]]]")]
    public void A_similar_reply_without_that_trigger_is_not_linearizable(string first, string second, string third) =>
        Assert.That(Check(first, second, third), Is.EqualTo(["not-linearizable"]));

    private static IEnumerable<string?> Check(string first, string second, string third) =>
        CallScript.Check(RedisHistory.ModelName, $"{first} @0-1; {second} @5000-5001; {third} @6000-6001").Findings
            .Select(finding => finding.Kind == RedisHistory.Incompatible ? finding.Variant : finding.Kind);
}
