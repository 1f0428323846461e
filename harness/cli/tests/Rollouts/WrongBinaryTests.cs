namespace Elastickv.Jepsen.Cli.Tests.Rollouts;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class WrongBinaryTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("jepsen-cli-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [TestCase("#!/bin/sh\nexit 0\n", "exited with 0 at once")]
    [TestCase("#!/bin/sh\r\nexit 0\r\n", "CRLF")]
    [TestCase("#!/no/such/shell\n", "interpreter /no/such/shell")]
    public async Task A_program_that_is_no_node_is_bad_input_and_no_finding(string script, string reason)
    {
        var path = Path.Combine(_folder, "node");
        await File.WriteAllTextAsync(path, script);
        File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserExecute);

        var run = await CommandLineRun.OfAsync(
            "scenario", "rollout-quiet", "--node-binary", path, "--store", Path.Combine(_folder, "store"));

        run.IsBadInput(reason);
        Assert.That(run.Output, Does.Not.Contain("FOUND"));
    }
}
