namespace Elastickv.Jepsen.Cli.Tests.Commands;

public sealed class MisspeltNameTests
{
    [TestCase("scenario stale-leadr", "did you mean stale-leader?")]
    [TestCase("scenario Stale_Leader", "did you mean stale-leader?")]
    [TestCase("scenario earthquake", " scenarios")]
    [TestCase("check --model regsiter file", "did you mean register?")]
    public async Task An_unknown_name_gets_a_short_remedy(string line, string remedy)
    {
        var run = await CommandLineRun.OfAsync(line.Split(' '));

        run.IsBadInput(remedy);
        Assert.That(run.Error, Has.Length.LessThan(500));
    }
}
