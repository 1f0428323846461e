using System.Globalization;
using System.Net.Sockets;
using System.Text;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Node.Tests.Redis.Commands;

[Category("Slow")]
public sealed class ScriptNumbersTests
{
    private static readonly string[] Expressions =
    [
        "tostring(n)", "'x'..n", "n * n", "-n", "n / 2", "math.floor(n)", "math.ceil(n)", "ARGV[1] * ARGV[1]",
        "tonumber(ARGV[1]) * 1000000007", "table.concat({n, 10 / 2}, 1)", "string.len(n)", "string.rep(n, 2.5)",
        "string.gsub('a', 'a', n)", "cjson.encode({n})", "cjson.decode(ARGV[1])", "string.format('%s|%q|%%', n, n)",
        "string.format('%g|%.3f|%e|%.17g|%-12.4s|', n, n, n, n, n)",
        "math.abs(n) < 2^62 and string.format('%d|%+08i|%d', n, n, ARGV[1]) or ''",
        "n >= 0 and n < 2^64 and string.format('%x|%#X|%+o|%u', n, n, n, n) or ''",

        // Redis 7.0 passed 17 digits to a command.
        "redis.call('SET', 'k', 0.1) and redis.call('GET', 'k') ~= '0.1' and 'old' "
            + "or redis.call('SET', 'k', n) and redis.call('GET', 'k')",
    ];

    [Test]
    public async Task Generated_numbers_are_formatted_as_by_a_real_Redis()
    {
        using var server = await LocalServer.StartAsync(
            $"{InstalledProgram.Redis} --bind 127.0.0.1 --port PORT", "Ready to accept", InstalledProgram.RedisDemand);
        using var client = new TcpClient();
        await client.ConnectAsync(server.Address);
        using var replies = new StreamReader(client.GetStream());
        using var node = new CommandHarness();
        var differences = new List<string>();

        foreach (var (number, expression) in Numbers().SelectMany(_ => Expressions, (one, other) => (one, other)))
        {
            var script = $"local n = {number} return '<' .. ({expression}) .. '>'";
            await client.GetStream().WriteAsync(Encoding.ASCII.GetBytes($"EVAL \"{script}\" 0 {number}\r\n"));
            var head = await replies.ReadLineAsync();
            Assert.That(head, Does.StartWith("$"), script);
            var expected = $"{head} {await replies.ReadLineAsync()}";
            if (node.Run("EVAL", script, "0", number) is var actual && actual != expected && expected != "$5 <old>")
                differences.Add($"{script}: {actual}, not {expected}");
        }

        Assert.That(differences, Is.Empty);
    }

    [TestCase("0.1", "0.1")]
    [TestCase("1e15", "1000000000000000")]
    [TestCase("1e-7", "1e-7")]
    [TestCase("-1.5e300", "-1.5e+300")]
    [TestCase("1/0", "inf")]
    public void A_number_passed_to_a_command_is_formatted_with_the_fewest_digits(string number, string text)
    {
        using var node = new CommandHarness();
        node.Run("EVAL", $"redis.call('SET', 'k', {number})", "0");

        Assert.That(node.Line("GET k"), Does.EndWith($" {text}"));
    }

    private static IEnumerable<string> Numbers()
    {
        var random = new Random(1);
        return Enumerable.Range(0, 100)
            .Select(i => string.Create(
                CultureInfo.InvariantCulture,
                $"{random.NextInt64(long.MinValue, long.MaxValue) >> random.Next(i % 2 == 0 ? 1 : 30, 62)}"
                    + $"{(i % 2 == 0 ? "" : $"e{random.Next(-16, 9)}")}"))
            .Concat(["0", "-0.5", "5.0", "1e15", "1e-7", "-1.5e100", "100000000000000", "9007199254740993"]);
    }
}
