using Elastickv.Jepsen.Cli.Launch.KnownIssues;

namespace Elastickv.Jepsen.Cli.Tests.Commands;

internal sealed class MisspeltNameTests
{
    [TestCase("scenario stale-leadr", "did you mean stale-leader?")]
    [TestCase("scenario Stale_Leader", "did you mean stale-leader?")]
    [TestCase("scenario earthquake", " scenarios")]
    [TestCase("check --model regsiter file", "did you mean register?")]
    [TestCase("rolout", "did you mean rollout?")]
    [TestCase("rollout --node-binry x", "did you mean --node-binary?")]
    [TestCase("scenario --sede 1 stale-leader", "did you mean --seed?")]
    [TestCase("judge --verbos", "did you mean --verbose?")]
    public async Task An_unknown_name_gets_a_short_remedy(string line, string remedy)
    {
        var run = await CommandLineRun.OfAsync(line.Split(' '));

        run.IsBadInput(remedy);
        Assert.That(run.Error, Has.Length.LessThan(500));
    }

    [TestCase("SCNA", "SCAN")]
    [TestCase("RawGett", "RawGet")]
    public void A_misspelt_command_is_refused(string typed, string meant) =>
        Assert.That(() => Avoid(typed), Throws.Exception.With.Message.Contains($"did you mean {meant}?"));

    [Test]
    public void A_real_command_is_accepted([Values("scan", "ZSCAN", "PSUBSCRIBE", "RestoreObject")] string name) =>
        Assert.That(() => Avoid(name), Throws.Nothing);

    [Test]
    public void Only_a_misspelt_waiver_is_refused()
    {
        Assert.That(
            () => Misspellings.CheckWaivers(["keyservice"]), Throws.Exception.With.Message.Contains("key-service?"));
        Assert.That(() => Misspellings.CheckWaivers(["key-service", "SCAN", "restarts", "logical-dump"]), Throws.Nothing);
    }

    private static void Avoid(string command) =>
        Misspellings.Check([new("EK-1", "") { Avoid = new() { Commands = [command] } }], "file");
}
