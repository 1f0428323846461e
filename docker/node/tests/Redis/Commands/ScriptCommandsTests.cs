namespace Elastickv.Node.Tests.Redis.Commands;

public sealed class ScriptCommandsTests
{
    private CommandHarness _redis = null!;

    [SetUp]
    public void Create() => _redis = new CommandHarness();

    [TearDown]
    public void Close() => _redis.Dispose();

    [TestCase("return 5", ":5")]
    [TestCase("return 5.9", ":5")]
    [TestCase("return 'text'", "$4 text")]
    [TestCase("return true", ":1")]
    [TestCase("return false", "$-1")]
    [TestCase("return", "$-1")]
    [TestCase("return {1, 'a', {2}, nil, 3}", "*3 :1 $1 a *1 :2")]
    [TestCase("return redis.status_reply('FINE')", "+FINE")]
    [TestCase("return redis.error_reply('BAD luck')", "-BAD luck")]
    [TestCase("return {KEYS[1], ARGV[1], #KEYS, #ARGV}", "*4 $1 k $1 v :1 :2")]
    [TestCase("return redis.call('GET', 'none')", "$-1")]
    [TestCase("return redis.call('SET', KEYS[1], 10.0)", "+OK")]
    [TestCase("return redis.pcall('NOPE').err", "$30 ERR unsupported command 'NOPE'")]
    [TestCase("return tostring({})", "$5 table")]
    public void A_script_answers_with_what_it_returns(string script, string reply) =>
        Assert.That(_redis.Run("EVAL", script, "1", "k", "v", "w"), Is.EqualTo(reply));

    [Test]
    public void A_script_sees_what_it_has_written()
    {
        string reply = _redis.Run(
            "EVAL",
            "redis.call('RPUSH', KEYS[1], 'a', 'b') redis.call('LPOP', KEYS[1]) redis.call('HSET', KEYS[2], 'f', 7) return {redis.call('LRANGE', KEYS[1], 0, -1), redis.call('HGETALL', KEYS[2])}",
            "2",
            "l",
            "h");

        Assert.That(reply, Is.EqualTo("*2 *1 $1 b *2 $1 f $1 7"));
        Assert.That(_redis.Line("LRANGE l 0 -1"), Is.EqualTo("*1 $1 b"));
    }

    [TestCase("redis.call('INCR', 'text')", "-ERR value is not an integer or out of range")]
    [TestCase("error('no')", "-ERR Error running script: ")]
    [TestCase("while true do end", "-ERR script runs too long")]
    [TestCase("local s = 'x' while true do s = s .. s end", "-ERR Error running script: not enough memory")]
    [TestCase("os.exit()", "-ERR Error running script: ")]
    public void A_script_that_fails_has_written_nothing(string end, string error)
    {
        _redis.Line("SET text a");

        string reply = _redis.Run("EVAL", $"redis.call('SET', 'a', 1) redis.call('DEL', 'text') redis.call('SET', 'text', 'b') {end}", "0");

        Assert.That(reply, Does.StartWith(error));
        Assert.That(_redis.Line("EXISTS a"), Is.EqualTo(":0"));
        Assert.That(_redis.Line("GET text"), Is.EqualTo("$1 a"));
    }

    [Test]
    public void Every_replica_walks_a_table_in_the_same_order()
    {
        const string Script = "local t, keys = {}, '' for i = 1, 50 do t['k' .. i * 7919 % 101] = i end for k in pairs(t) do keys = keys .. k .. ' ' end return keys";

        string keys = _redis.Run("EVAL", Script, "0").Split(' ', 2)[1];

        Assert.That(keys.Split(' '), Is.Ordered.Using((IComparer<string>)StringComparer.Ordinal).And.Exactly(50).Items);
    }

    [TestCase("EVAL x", "-ERR wrong number of arguments")]
    [TestCase("EVAL x y", "-ERR value is not an integer")]
    [TestCase("EVAL x 2 k", "-ERR Number of keys can't be greater than number of args")]
    [TestCase("EVAL x -1", "-ERR Number of keys can't be negative")]
    [TestCase("EVAL ) 0", "-ERR Error compiling script: ")]
    [TestCase("EVALSHA 00 0", "-NOSCRIPT ")]
    public void Invalid_script_commands_are_rejected(string line, string error) => Assert.That(_redis.Line(line), Does.StartWith(error));
}
