using Elastickv.Jepsen.Cli.Tests.Repository;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Kills;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
[Category("Slow")]
internal sealed class DisturbedSuiteTests : IDisposable
{
    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [TestCase("--ignore-signal=CHLD")]
    [TestCase("--block-signal")]
    public async Task The_exit_of_a_node_is_seen_whatever_signals_the_suite_inherits(string inherited)
    {
        Write("node", "echo no such loader; exit 127");

        var (code, output) = await RunAsync(inherited);

        Assert.That(code, Is.EqualTo(254), output);
        Assert.That(output, Does.Contain("no such loader"));
    }

    [TestCase("node", "the first build does not start")]
    [TestCase("real", "changed during this command")]
    public async Task A_build_that_replaces_the_named_one_is_never_started(string replaced, string message)
    {
        var (place, node) = (_folder.Path, BuiltPrograms.Node);
        Write("node", replaced == "node" ? Replace("node") : $"exec {place}/real \"$@\"");
        Write("real", Replace("real"));

        var (_, output) = await RunAsync();

        Assert.That(output, Does.Contain(message));
        Assert.That(File.Exists(_folder.At("second")), Is.False);

        // The file is replaced while the suite asks for the flags.
        string Replace(string name) => $"""
            case $* in *keys.json*) echo the first build does not start; exit 1;; *--help) sleep 1
                printf '#!/bin/sh\ntouch {place}/second\n' >{place}/new$$; chmod +x {place}/new$$
                mv {place}/new$$ {place}/{name}
            esac
            exec {node} "$@"
            """;
    }

    private Task<(int Code, string Output)> RunAsync(params string[] environment) => Checkout.RunAsync(
        "timeout",
        [
            "--signal=KILL", "120", "env", .. environment, BuiltPrograms.Suite, "rollout", "--project", "none",
            "--node-binary", _folder.At("node"), "--store", _folder.At("store"),
        ]);

    private void Write(string name, string script)
    {
        File.WriteAllText(_folder.At(name), $"#!/bin/sh\n{script}\n");
        File.SetUnixFileMode(_folder.At(name), UnixFileMode.UserRead | UnixFileMode.UserExecute);
    }
}
