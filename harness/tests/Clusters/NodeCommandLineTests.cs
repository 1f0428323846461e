using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Harness.Tests.Clusters;

internal sealed class NodeCommandLineTests
{
    private const string UpstreamHelp = "Usage of elastickv:\n  -address string\n    \tTCP host+port (default \"localhost:50051\")\n  -dynamoAddress string\n  -pprofAddress string\n";

    internal static readonly NodeSettings Settings = new()
    {
        Id = "n2",
        Address = "127.0.0.1:2",
        RedisAddress = "127.0.0.1:12",
        MetricsAddress = "127.0.0.1:22",
        DynamoAddress = "127.0.0.1:32",
        S3Address = "127.0.0.1:42",
        SqsAddress = "127.0.0.1:52",
        DataDirectory = "run/n2/data",
        KekFile = "run/kek",
        SidecarPath = "run/n2/encryption/keys.json",
        Members = [new("n1", "127.0.0.1:101", "127.0.0.1:111"), new("n2", "127.0.0.1:2", "127.0.0.1:12")],
    };

    [Test]
    public void The_real_node_gets_its_own_flags() =>
        Assert.That(string.Join(' ', new NodeCommandLine(UpstreamHelp, resyncs: false).Start(Settings)), Is.EqualTo(
            "--raftId n2 --address 127.0.0.1:2 --redisAddress 127.0.0.1:12 --metricsAddress 127.0.0.1:22 --raftDataDir run/n2/data"
            + " --raftRedisMap 127.0.0.1:101=127.0.0.1:111,127.0.0.1:2=127.0.0.1:12"
            + " --raftBootstrapMembers n1=127.0.0.1:101,n2=127.0.0.1:2 --raftBootstrap"
            + " --encryption-enabled --kekFile run/kek --encryptionSidecarPath run/n2/encryption/keys.json"
            + " --dynamoAddress 127.0.0.1:32 --pprofAddress "));

    [Test]
    public void An_untuned_node_takes_snapshots_and_accepts_them_on_a_small_volume()
    {
        var variables = NodeCommandLine.Environment(NodeTuning.Default);

        Assert.That(variables["ELASTICKV_RAFT_SNAPSHOT_COUNT"], Is.EqualTo("10000"));
        Assert.That(variables["ELASTICKV_RAFT_SNAPSHOT_SPOOL_MIN_FREE_BYTES"], Is.EqualTo("0"));
    }

    [TestCase(true, "--other", ExpectedResult = true)]
    [TestCase(false, "--other", ExpectedResult = false)]
    [TestCase(true, "--adminTokenFile=token", ExpectedResult = false)]
    public bool Only_a_plan_with_splits_runs_without_a_token_and_never_against_the_user(bool splits, string argument) =>
        new NodeCommandLine("  -adminInsecureNoAuth\n", resyncs: false)
            .Start(Settings with { Tuning = new() { AllowsSplits = splits }, ExtraArguments = [argument] })
            .Contains("--adminInsecureNoAuth");

    [TestCase("-maxDEKAge duration", ExpectedResult = true)]
    [TestCase("-maxAge duration\n    \tthe age at which a data key is replaced", ExpectedResult = true)]
    [TestCase("-stateFile string\n    \twhere the sidecar is kept", ExpectedResult = true)]
    [TestCase("-grpcTLSKeyFile string\n    \tthe private key for TLS", ExpectedResult = false)]
    [TestCase("-autoSplitTopKeyShare float\n    \tthe share of a hot key", ExpectedResult = false)]
    public bool A_flag_concerns_encryption_by_its_name_or_its_own_help(string flag) =>
        new NodeCommandLine($"Usage:\n  {flag}\n  -kekFile string\n    \tthe KEK\n", resyncs: false)
            .Abilities.EncryptionFlags.Count > 1;

    [Test]
    public void Flags_that_a_binary_does_not_list_are_left_out()
    {
        var start = new NodeCommandLine("Usage: --address --help-dynamoAddress\n  see pprofAddress", resyncs: true).Start(Settings);
        Assert.That(start, Does.Not.Contain("--dynamoAddress").And.Not.Contain("--pprofAddress"));
    }

    [TestCase("  -defect string\n", true)]
    [TestCase("  --defect <name>  plant a defect\n", true)]
    [TestCase("  --defect=NAME\r\n", true)]
    [TestCase("  -defects string\n    \tno defect here", false)]
    [TestCase("", false)]
    public void Planted_defects_are_found_in_the_help(string help, bool expected) =>
        Assert.That(new NodeCommandLine(help, resyncs: false).Abilities.PlantsDefects, Is.EqualTo(expected));

    [TestCase("stale-read")]
    [TestCase("ack-before-commit")]
    [TestCase(null)]
    public void A_defect_listed_in_the_help_is_accepted(string? defect) =>
        Assert.That(() => new NodeCommandLine("  -defect string\n    \tplant a defect: stale-read, ack-before-commit\n", resyncs: true).RequireDefect(defect, "node"), Throws.Nothing);

    [TestCase("  -defect string\n    \tplant a defect: stale-read, ack-before-commit\n", "stale", "node has no defect named stale")]
    [TestCase("  -address string\n", "stale-read", "node has no planted defects")]
    public void A_defect_not_listed_in_the_help_is_rejected(string help, string defect, string reason) =>
        Assert.That(() => new NodeCommandLine(help, resyncs: true).RequireDefect(defect, "node"), Throws.TypeOf<ClusterException>().With.Message.Contains(reason));

    [Test]
    public void A_key_service_takes_the_place_of_the_kek_file() => Assert.That(
        string.Join(
            ' ', new NodeCommandLine("", resyncs: false).Start(Settings with { KekUri = "vault-transit://a/b" })),
        Does.Contain("--kekUri vault-transit://a/b").And.Not.Contain("--kekFile"));

    [TestCase("", 3, null, "leave out --groups")]
    [TestCase("", 1, "vault-transit://a/b", "leave out --kek-service")]
    [TestCase("  -kekUri string\n", 1, "gcp-kms://a", "cannot be pointed at a local Cloud KMS")]
    public void A_build_without_the_flags_for_a_cluster_is_refused(string help, int groups, string? uri, string reason) => Assert.That(
        () => new NodeCommandLine(help, resyncs: false)
            .Require(NodeTuning.Default with { Groups = groups, KekUri = uri }, "node"),
        Throws.TypeOf<ClusterException>().With.Message.Contains(reason));

    [Test]
    public void A_defect_is_one_more_flag() =>
        Assert.That(new NodeCommandLine("", resyncs: true).Start(Settings with { Defect = "stale-read" }).TakeLast(2), Is.EqualTo(["--defect", "stale-read"]));

    [Test]
    public void Resync_takes_the_whole_start_command_line()
    {
        var line = new NodeCommandLine(UpstreamHelp, resyncs: true);
        Assert.That(line.ResyncSidecar(Settings), Is.EqualTo(line.Start(Settings).Insert(0, "resync-sidecar")));
    }

    [Test]
    public void Only_tuned_settings_become_environment_variables()
    {
        var tuning = new NodeTuning { SnapshotCount = 500, ElectionTimeout = TimeSpan.FromSeconds(0.3) };

        Assert.That(
            tuning.ListVariables().Select(variable => $"{variable.Key}={variable.Value}"),
            Is.EquivalentTo(new[] { "ELASTICKV_RAFT_SNAPSHOT_COUNT=500", "ELASTICKV_RAFT_ELECTION_MS=300", "ELASTICKV_RAFT_HEARTBEAT_MS=50" }));
    }

    [Test]
    public void Runtime_diagnostics_are_disabled_for_nodes() =>
        Assert.That(NodeCommandLine.Environment(NodeTuning.Default)["DOTNET_EnableDiagnostics"], Is.EqualTo("0"));

    [TestCase("  -raftJoinAsLearner\n", true)]
    [TestCase("", false)]
    public void A_newcomer_joins_as_a_learner_where_the_build_has_that_flag(string help, bool hasFlag)
    {
        var start = new NodeCommandLine(help, resyncs: false).Start(Settings, new StartChange().InheritFrom(new StartChange { Joins = true }));

        Assert.That(start, Does.Contain("--raftJoinMembers").And.Not.Contain("--raftBootstrap").And.Not.Contain("--raftBootstrapMembers"));
        Assert.That(start.Contains("--raftJoinAsLearner"), Is.EqualTo(hasFlag));
    }

    [Test]
    public void A_leader_map_knows_a_member_under_its_membership_address_too()
    {
        var start = new NodeCommandLine("", resyncs: false)
            .Start(Settings with { Members = [new("n1", "a:1", "a:2") { MembershipAddress = "s:1" }] });

        Assert.That(start[start.IndexOf("--raftRedisMap") + 1], Is.EqualTo("a:1=a:2,s:1=a:2"));
    }

    [Test]
    public void An_unencrypted_node_gets_no_key_flags_and_the_users_arguments_come_last()
    {
        var node = Settings with { Unencrypted = true, NextKekFile = "next", ExtraArguments = ["-tsoEnabled"] };

        var start = new NodeCommandLine("  -kekNextFile string\n", resyncs: false).Start(node);

        Assert.That(start.TakeLast(2), Is.EqualTo(["--raftBootstrap", "-tsoEnabled"]));
    }

    [Test]
    public void The_users_variables_override_the_suites()
    {
        const string Cap = "ELASTICKV_REDIS_PER_PEER_CONNECTIONS";
        var tuning = NodeTuning.Default with { ExtraVariables = NodeTuning.Default.ExtraVariables.Add(Cap, "8") };

        Assert.That(
            (NodeCommandLine.Environment(NodeTuning.Default)[Cap], NodeCommandLine.Environment(tuning)[Cap]),
            Is.EqualTo(("4096", "8")));
    }
}
