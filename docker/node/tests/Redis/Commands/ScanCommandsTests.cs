using System.Globalization;

namespace Elastickv.Node.Tests.Redis.Commands;

public sealed class ScanCommandsTests
{
    private CommandHarness _redis = null!;

    [SetUp]
    public void Create() => _redis = new CommandHarness();

    [TearDown]
    public void Close() => _redis.Dispose();

    [Test]
    public void Keys_of_every_type_are_found()
    {
        foreach (string line in new[] { "SET text a", "RPUSH list a", "HSET hash f a", "SADD set a", "ZADD zset 1 a", "XADD stream * f a", "SET gone a PX 1" })
            _redis.Line(line);
        _redis.NowMs += 10;

        Assert.That(_redis.Line("DBSIZE"), Is.EqualTo(":6"));
        Assert.That(_redis.Line("KEYS *").Split(' ').Where(word => word.All(char.IsLetter)), Is.EquivalentTo(new[] { "text", "list", "hash", "set", "zset", "stream" }));
        Assert.That(_redis.Line("KEYS ?set"), Is.EqualTo("*1 $4 zset"));
        Assert.That(_redis.Line("KEYS s*"), Is.EqualTo("*2 $3 set $6 stream"));
        Assert.That(_redis.Line("KEYS list"), Is.EqualTo("*1 $4 list"));
        Assert.That(_redis.Line("KEYS g*"), Is.EqualTo("*0"));
    }

    [Test]
    public void SCAN_returns_every_key_that_exists_throughout_the_scan()
    {
        for (int i = 0; i < 100; i++)
            _redis.Line(string.Create(CultureInfo.InvariantCulture, $"SET k{i} a"));
        var found = new List<string>();
        string cursor = "0";
        for (int i = 0; i == 0 || cursor != "0"; i++)
        {
            string[] reply = _redis.Line($"SCAN {cursor} COUNT 7 MATCH k*").Split(' ');
            cursor = reply[2];
            found.AddRange(reply.Where(word => word.StartsWith('k')));

            // Odd keys go while the scan is under way.
            _redis.Line(string.Create(CultureInfo.InvariantCulture, $"DEL k{(2 * i) + 1}"));
        }

        Assert.That(found, Is.Unique.And.SupersetOf(Enumerable.Range(0, 50).Select(i => string.Create(CultureInfo.InvariantCulture, $"k{2 * i}"))));
    }

    [TestCase("a*c", "abbc", true)]
    [TestCase("a*c", "abcd", false)]
    [TestCase("[a-c]x", "bx", true)]
    [TestCase("[^a-c]x", "bx", false)]
    [TestCase("a\\*", "a*", true)]
    [TestCase("a\\*", "ab", false)]
    [TestCase("a?", "a", false)]
    public void Patterns_are_those_of_Redis(string pattern, string key, bool matches)
    {
        _redis.Run("SET", key, "a");

        Assert.That(_redis.Run("KEYS", pattern), Is.EqualTo(matches ? $"*1 ${key.Length} {key}" : "*0"));
    }

    [TestCase("SCAN x", "-ERR invalid cursor")]
    [TestCase("SCAN 0 COUNT 0", "-ERR syntax error")]
    [TestCase("SCAN 0 MATCH", "-ERR syntax error")]
    public void Invalid_SCAN_arguments_are_rejected(string line, string error) => Assert.That(_redis.Line(line), Does.StartWith(error));
}
