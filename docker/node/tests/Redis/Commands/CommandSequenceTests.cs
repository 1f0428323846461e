namespace Elastickv.Node.Tests.Redis.Commands;

/// <summary>Short sequences of commands with the replies that Redis gives.</summary>
public sealed class CommandSequenceTests
{
    [TestCase("RPUSH l a b c; LTRIM l 1 -1; LRANGE l 0 -1", "*2 $1 b $1 c")]
    [TestCase("RPUSH l a b c; LTRIM l 2 1; EXISTS l", ":0")]
    [TestCase("RPUSH l a b b; LPOS l b", ":1")]
    [TestCase("RPUSH l a; LPOS l b", "$-1")]
    [TestCase("RPUSH l a b; RPOPLPUSH l l; LRANGE l 0 -1", "*2 $1 b $1 a")]
    [TestCase("RPUSH l a; EXPIRE l 9; RPOPLPUSH l l; TTL l", ":9")]
    [TestCase("RPUSH l a; RPOPLPUSH l m; EXISTS l m m", ":2")]
    [TestCase("RPUSH l a; SET s a; RPOPLPUSH l s; LLEN l", ":1")]
    [TestCase("RENAME a b", "-ERR no such key")]
    [TestCase("SET a 1; RENAME a a; GET a", "$1 1")]
    [TestCase("SET a 1 EX 9; RPUSH b x; RENAME a b; TTL b", ":9")]
    [TestCase("RPUSH a x y; SET b 1 EX 9; RENAME a b; TTL b", ":-1")]
    [TestCase("RPUSH a x y; RENAME a b; LRANGE b 0 -1", "*2 $1 x $1 y")]
    [TestCase("HSET a f 1; HSET b g 2; RENAME a b; HGETALL b", "*2 $1 f $1 1")]
    [TestCase("SADD a x; EXPIRE a 9; RENAME a b; TTL b", ":9")]
    [TestCase("ZADD a 2 x 1 y; RENAME a b; ZRANGE b 0 -1", "*2 $1 y $1 x")]
    [TestCase("XADD a 1-1 f v; RENAME a b; XRANGE b - +", "*1 *2 $3 1-1 *2 $1 f $1 v")]
    [TestCase("SADD a x; RENAME a b; EXISTS a", ":0")]
    [TestCase("SET a 1; RPUSH b x; XADD c 1-1 f v; FLUSHDB; EXISTS a b c", ":0")]
    [TestCase("SET a 1; EXPIRE a 9 NX; EXPIRE a 5 NX; TTL a", ":9")]
    [TestCase("ZADD z NX 1 a; ZADD z NX 2 a; ZSCORE z a", "$1 1")]
    [TestCase("ZADD z XX 1 a; EXISTS z", ":0")]
    [TestCase("ZADD z 2 a; ZADD z GT 3 a; ZADD z GT 1 a; ZADD z LT 4 a; ZSCORE z a", "$1 3")]
    [TestCase("ZADD z NX XX 1 a", "-ERR XX and NX options at the same time are not compatible")]
    [TestCase("ZADD z 1 a 2 b 3 c; ZRANGE z 0 0 REV", "*1 $1 c")]
    [TestCase("ZADD z 1 a 2 b 3 c; ZRANGEBYSCORE z 2 3 LIMIT 1 -1", "*1 $1 c")]
    [TestCase("ZADD z 1 a 2 b 3 c; ZREVRANGEBYSCORE z (3 1 WITHSCORES LIMIT 0 1", "*2 $1 b $1 2")]
    public void The_last_reply_is_that_of_Redis(string commands, string expected)
    {
        using var harness = new CommandHarness();

        string[] replies = [.. commands.Split("; ").Select(harness.Line)];

        Assert.That(replies[^1], Is.EqualTo(expected));
    }

    [TestCase("return 'n'..(10/2)..'-'..1.5", "$6 n5-1.5")]
    [TestCase("return tostring(10/2)", "$1 5")]
    [TestCase("return 'a..b' .. \"'..\" .. [=[..]=] -- '..", "$9 a..b'....")]
    [TestCase("return (function(...) return ... .. 1 + 2 end)('x')", "$2 x3")]
    [TestCase("return pcall(function() return 1 end)", ":1")]
    [TestCase("return select(2, pcall(error, 'x'))", "$1 x")]
    [TestCase("while true do pcall(function() while true do end end) end", "-ERR script runs too long")]
    [TestCase("return cjson.encode({1,2})", "$5 [1,2]")]
    [TestCase("""return cjson.encode(cjson.decode(' {"b": [1.5, null, false], "a": "\\u0041\\n"}'))""", """$32 {"a":"A\n","b":[1.5,null,false]}""")]
    [TestCase("return (pcall(cjson.decode, '[1'))", "$-1")]
    public void A_script_returns_what_it_does_in_Redis(string script, string expected)
    {
        using var harness = new CommandHarness();

        Assert.That(harness.Run("EVAL", script, "0"), Is.EqualTo(expected));
    }
}
