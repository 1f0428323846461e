using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Tests.Costs;

internal sealed class CostCommandTests
{
    [TestCase("bench node --budget speed=5", "write MEASURE=PERCENT")]
    [TestCase("bench node --budget write-p99=NaN", "out of range")]
    [TestCase("bench node --duration 2h", "at most 1h")]
    [TestCase("bench node --verdict --seconds 5", "use --duration")]
    [TestCase("bench node --no-encryption", "nothing to compare")]
    [TestCase("bench node --against /no/such/node", "--against /no/such/node")]
    [TestCase("campaign pull-request --driver process --cost-budget speed=5", "--cost-budget speed=5 is not valid")]
    [TestCase("scenario leaks --time-limit 60", "leave out --time-limit")]
    [TestCase("scenario soak --time-limit 0 --driver process", "time limit")]
    public async Task Bad_input_is_refused_with_a_remedy(string command, string remedy)
    {
        await using var error = new StringWriter();

        var code = await CommandLine.RunAsync(command.Split(' '), TextWriter.Null, error);

        Assert.That(code, Is.EqualTo(ExitCode.BadInput));
        Assert.That(error.ToString(), Does.Contain(remedy));
    }
}
