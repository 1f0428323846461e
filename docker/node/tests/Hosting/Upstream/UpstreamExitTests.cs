using System.Net;
using System.Net.Sockets;
using Elastickv.Node.Storage.Rows;
using Elastickv.Node.Tests.Hosting.Clusters;
using Elastickv.Node.Tests.Hosting.Startup;

namespace Elastickv.Node.Tests.Hosting.Upstream;

/// <summary>The executable in the upstream profile refuses with the recorded text and exit code.</summary>
[Category("Slow")]
public sealed class UpstreamExitTests
{
    private const string Self = "n1=127.0.0.1:0", Peer = "n2=127.0.0.1:1";

    private static readonly Dictionary<string, Action<StoppedNode>> Cases = new(StringComparer.Ordinal)
    {
        ["wrong-kek"] = node => node.WriteKek(new byte[32]),
        ["short-kek"] = node => node.WriteKek(new byte[31]),
        ["readable-kek"] = node => File.SetUnixFileMode(node.Kek, (UnixFileMode)0b110_100_100),
        ["missing-kek"] = node => File.Delete(node.Kek),
        ["no-kek-flag"] = node => node.Without("kekFile"),
        ["no-enabled-flag"] = node => node.Without("encryption-enabled"),
        ["sidecar-empty"] = node => File.WriteAllText(node.SidecarPath, ""),
        ["sidecar-version"] = node => node.EditSidecar(json => json["version"] = 99),
        ["sidecar-active-key-gone"] = node => node.EditSidecar(json => json["keys"]!.AsObject().Remove("1")),
        ["sidecar-epoch-rolled-back"] = node => node.EditSidecar(json => json["keys"]!["1"]!["local_epoch"] = 0),
        ["sidecar-epoch-exhausted"] = node => node.EditSidecar(json => json["keys"]!["1"]!["local_epoch"] = 65535),
        ["sidecar-behind-log"] = node => node.EditSidecar(json => json["raft_applied_index"] = 1),
        ["sidecar-folder-missing"] = node => Directory.Delete(Path.GetDirectoryName(node.SidecarPath)!, recursive: true),
        ["unknown-flag"] = node => node.Flags["nope"] = null,
        ["no-raft-id"] = node => node.Without("raftId"),
        ["unknown-engine"] = node => node.Flags["raftEngine"] = "x",
        ["not-among-founders"] = node => node.Flags["raftBootstrapMembers"] = Peer,
        ["founder-address-differs"] = node => node.Flags["raftBootstrapMembers"] = "n1=127.0.0.1:1",
        ["bad-map"] = node => node.Flags["raftRedisMap"] = "x",
        ["join-without-learner"] = node => node.Flags["raftJoinMembers"] = $"{Self},{Peer}",
        ["join-with-bootstrap"] = node => Join(node, $"{Self},{Peer}").Flags["raftBootstrap"] = null,
        ["join-without-self"] = node => Join(node, $"{Peer},n3=127.0.0.1:2"),
        ["join-alone"] = node => Join(node, Self),
        ["grpc-port-taken"] = TakePort,
        ["data-folder-in-use"] = node => node.Keep(RowStore.Open(node.Data("fsm.db"))),
    };

    private TestCluster _origin = null!;

    [OneTimeSetUp]
    public async Task RollOut()
    {
        _origin = new TestCluster(1) { IsCapable = true, Adjust = Recordings.AsUpstream };
        await _origin.StartAllAsync();
        using var rollout = new RolloutClient(_origin);
        await rollout.BootstrapAsync(1, 2);
        await rollout.EnableStorageAsync();
        await _origin.StopAsync(0);
        await _origin.StartAllAsync();
        await TestCluster.UntilAsync(() => rollout.Registered("n1", 1) == 1, "registration of the second life");
        await _origin.StopAsync(0);
    }

    [OneTimeTearDown]
    public async Task Remove() => await _origin.DisposeAsync();

    [TestCaseSource(nameof(Names))]
    public async Task Refusal_has_the_recorded_text_and_exit_code(string name)
    {
        using var directory = new TemporaryDirectory();
        foreach (var file in Directory.EnumerateFiles(_origin.Root, "*", SearchOption.AllDirectories))
        {
            var copy = Path.Combine(directory.Path, Path.GetRelativePath(_origin.Root, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }

        using var node = new StoppedNode(directory.Path);
        node.Environment["ELASTICKV_PROFILE"] = "upstream";
        node.Flags["dynamoAddress"] = "";
        Cases[name](node);

        var (exitCode, error) = await NodeProcess.RunAsync(node.Arguments, node.Environment);

        Assert.That(error.Split('\n').Select(Recordings.Normalize), Has.One.EqualTo(Recordings.ExitLine(name)));
        Assert.That(exitCode, Is.EqualTo((int)Recordings.Exit(name)["exit"]!));
    }

    [TestCase("resync-sidecar")]
    [TestCase("defects")]
    public async Task Our_subcommands_do_not_exist(string command)
    {
        var (exitCode, error) = await NodeProcess.RunAsync([command], [new("ELASTICKV_PROFILE", "upstream")]);

        Assert.That((exitCode, Recordings.Normalize(error.Trim())), Is.EqualTo((1, Recordings.ExitLine("no-raft-id"))));
    }

    private static IEnumerable<string> Names() => Cases.Keys;

    private static StoppedNode Join(StoppedNode node, string members)
    {
        node.Without("raftBootstrapMembers");
        node.Flags["raftJoinAsLearner"] = null;
        node.Flags["raftJoinMembers"] = members;
        return node;
    }

    private static void TakePort(StoppedNode node)
    {
        var listener = new TcpListener(IPAddress.Loopback, 0);
        node.Keep(listener);
        listener.Start();
        node.Flags["address"] = listener.LocalEndpoint.ToString();
        node.Flags["raftBootstrapMembers"] = $"n1={listener.LocalEndpoint}";
    }
}
