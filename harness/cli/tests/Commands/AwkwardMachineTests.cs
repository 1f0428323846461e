using System.Net;
using System.Net.Sockets;
using Elastickv.Jepsen.Cli.Tests.Kills;
using Elastickv.Jepsen.Cli.Tests.Repository;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Commands;

[Category("Slow")]
internal sealed class AwkwardMachineTests
{
    [Test]
    [Category("Nightly")]
    public async Task The_callers_proxy_folders_umask_and_soft_limits_change_nothing()
    {
        using var proxy = new TcpListener(IPAddress.Loopback, 0);
        proxy.Start();

        var (code, output) = await RunAsync(
            $$"""
            unset no_proxy NO_PROXY
            export {http,https,all}_proxy=http://{{proxy.LocalEndpoint}} TZ=Asia/Tokyo LC_ALL=POSIX
            export TMPDIR=/no/such/folder XDG_STATE_HOME=/proc HOME=/proc
            ulimit -S -n 128 -f 20000
            umask 277
            """,
            "--kek-service=gcp");

        Assert.That((code, proxy.Pending()), Is.EqualTo((0, false)), output);
    }

    [TestCase("ulimit -f", 20000)]
    [TestCase("ulimit -n", 160)]
    public async Task A_low_hard_limit_is_named_and_no_node_is_blamed(string command, int limit)
    {
        var (code, output) = await RunAsync($"{command} {limit}");

        Assert.That(code, Is.AnyOf(2, 254), output);
        Assert.That(output, Does.Contain("is too low").And.Contain(command));
    }

    private static async Task<(int Code, string Output)> RunAsync(string setup, params string[] options)
    {
        using var folder = new TestFolder();
        var node = folder.At("node");
        await File.WriteAllTextAsync(node, $"""
            #!/bin/sh
            [ "$(umask) $TZ $LC_ALL$http_proxy" = "0022 UTC " ] && exec "{BuiltPrograms.Node}" "$@"
            """);
        File.SetUnixFileMode(node, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        return await Checkout.RunAsync(
            "bash",
            [
                "-c", $"{setup}\nexec \"$0\" \"$@\"", BuiltPrograms.Suite,
                "scenario", ShortRollout.Write(folder.Path, "short", nodes: 1), "--seed", "1", "--driver", "process",
                "--node-binary", node, "--store", folder.At("store"), .. options,
            ]);
    }
}
