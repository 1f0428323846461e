using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Tests;

internal sealed class LinuxOnlyTests
{
    [TestCase("rollout")]
    [TestCase("scenario stale-leader")]
    [TestCase("campaign gate")]
    [TestCase("shrink some/run")]
    [TestCase("sensitivity")]
    [TestCase("defects")]
    [TestCase("bench node")]
    [TestCase("doctor")]
    [TestCase("clean")]
    public async Task A_cluster_command_points_to_the_image_on_another_system(string line) =>
        (await RunElsewhereAsync(line)).IsBadInput($"{line.Split(' ')[0]} needs Linux");

    [TestCase("scenarios")]
    [TestCase("faults")]
    [TestCase("rollout --help")]
    [TestCase("--version")]
    public async Task Offline_commands_and_help_work_on_another_system(string line)
    {
        var run = await RunElsewhereAsync(line);

        Assert.That((run.Code, run.Error), Is.EqualTo((0, "")));
        Assert.That(run.Output, Is.Not.Empty);
    }

    private static async Task<CommandLineRun> RunElsewhereAsync(string line)
    {
        await using var output = new StringWriter();
        await using var error = new StringWriter();
        var code = await CommandLine.RunAsync(line.Split(' '), output, error, FaultCatalogue.All, isLinux: false);
        return new CommandLineRun(code, output.ToString(), error.ToString());
    }
}
