namespace Elastickv.Node.Tests.Redis.Commands;

public sealed class StreamCommandsTests
{
    private CommandHarness _redis = null!;

    [SetUp]
    public void Create() => _redis = new CommandHarness();

    [TearDown]
    public void Close() => _redis.Dispose();

    [Test]
    public void Ids_rise_also_when_the_clock_does_not()
    {
        Assert.That(_redis.Line("XADD s * f a"), Is.EqualTo("$9 1000000-0"));
        Assert.That(_redis.Line("XADD s * f b"), Is.EqualTo("$9 1000000-1"));
        _redis.NowMs -= 5;
        Assert.That(_redis.Line("XADD s * f c g d"), Is.EqualTo("$9 1000000-2"));
        Assert.That(_redis.Line("XADD s 1000000-2 f x"), Does.StartWith("-ERR The ID specified in XADD is equal or smaller"));
        Assert.That(_redis.Line("XADD s 1000001 f e"), Is.EqualTo("$9 1000001-0"));
        Assert.That(_redis.Line("XLEN s"), Is.EqualTo(":4"));
        Assert.That(_redis.Line("TYPE s"), Is.EqualTo("+stream"));
    }

    [Test]
    public void A_range_shows_entries_in_the_order_of_their_ids()
    {
        _redis.Line("XADD s 1-1 f a");
        _redis.Line("XADD s 1-2 f b g c");
        _redis.Line("XADD s 2-0 f d");

        Assert.That(_redis.Line("XRANGE s - +"), Is.EqualTo("*3 *2 $3 1-1 *2 $1 f $1 a *2 $3 1-2 *4 $1 f $1 b $1 g $1 c *2 $3 2-0 *2 $1 f $1 d"));
        Assert.That(_redis.Line("XRANGE s (1-1 (2-0"), Does.StartWith("*1 *2 $3 1-2"));
        Assert.That(_redis.Line("XRANGE s 1 1"), Does.StartWith("*2 *2 $3 1-1").And.Contain("1-2"));
        Assert.That(_redis.Line("XREVRANGE s + - COUNT 1"), Is.EqualTo("*1 *2 $3 2-0 *2 $1 f $1 d"));
        Assert.That(_redis.Line("XREAD COUNT 5 STREAMS s none 1-2 0"), Is.EqualTo("*1 *2 $1 s *1 *2 $3 2-0 *2 $1 f $1 d"));
        Assert.That(_redis.Line("XREAD STREAMS s $"), Is.EqualTo("*-1"));
    }

    [Test]
    public void Trimming_takes_the_oldest_and_leaves_the_last_id()
    {
        _redis.Line("XADD s 1-1 f a");
        _redis.Line("XADD s 5-0 f b");

        Assert.That(_redis.Line("XADD s MAXLEN ~ 2 6-0 f c"), Is.EqualTo("$3 6-0"));
        Assert.That(_redis.Line("XLEN s"), Is.EqualTo(":2"));
        Assert.That(_redis.Line("XTRIM s MAXLEN 0"), Is.EqualTo(":2"));
        Assert.That(_redis.Line("XRANGE s - +"), Is.EqualTo("*0"));
        Assert.That(_redis.Line("XADD s 6-0 f d"), Does.StartWith("-ERR The ID"));
        Assert.That(_redis.Line("DEL s"), Is.EqualTo(":1"));
        Assert.That(_redis.Line("XADD s 1-1 f a"), Is.EqualTo("$3 1-1"));
    }

    [TestCase("XADD s * f", "-ERR wrong number of arguments")]
    [TestCase("XADD s * f a g", "-ERR wrong number of arguments")]
    [TestCase("XADD s x f a", "-ERR Invalid stream ID")]
    [TestCase("XADD s 0-0 f a", "-ERR The ID specified in XADD must be greater than 0-0")]
    [TestCase("XREAD BLOCK -1 STREAMS s 0", "-ERR syntax error")]
    [TestCase("XLEN text", "-WRONGTYPE")]
    [TestCase("XADD text * f a", "-WRONGTYPE")]
    public void Invalid_stream_commands_are_rejected(string line, string error)
    {
        _redis.Line("SET text a");

        Assert.That(_redis.Line(line), Does.StartWith(error));
    }
}
