using System.Text.Json.Nodes;
using Elastickv.Node.Admin.Client;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Node.Tests.Hosting.Clusters;
using Elastickv.Node.Transport.Rpc;
using Elastickv.Proto;
using Google.Protobuf;
using Grpc.Core;
using RpcException = Elastickv.Node.Transport.Rpc.RpcException;

namespace Elastickv.Node.Tests.Hosting.Upstream;

/// <summary>Joining, replacing and repairing a member in the upstream profile.</summary>
public sealed class UpstreamJoinTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(20);
    private static readonly JsonFormatter AsRecorded =
        new(JsonFormatter.Settings.Default.WithFormatDefaultValues(true).WithPreserveProtoFieldNames(true));

    [Test]
    public async Task Join_and_removal_get_the_recorded_answers()
    {
        // Elections far apart: the transcript needs n1 to stay the leader.
        await using var cluster = new TestCluster(3, joiners: 1)
        {
            Adjust = options => Recordings.AsUpstream(options) with
            {
                Tuning = Recordings.AsUpstream(options).Tuning with { ElectionMs = 10_000 },
            },
        };
        await cluster.StartAsync(1, 2, 0, 3);
        await cluster.SetAsync("k", "v");
        using var rpc = new RpcClient();
        var isMember = false;
        foreach (var row in Recordings.Rows("join.jsonl"))
        {
            var (reply, recorded) = (await CallAsync(rpc, cluster, row), row["reply"]!);
            Assert.That(Outcome(reply), Is.EqualTo(Outcome(recorded)), row.ToJsonString());
            if (isMember)
                continue;
            if ((string)row["method"]! != "RaftAdmin/AddLearner")
            {
                Assert.That(JsonNode.DeepEquals(Recorded(reply["body"], recorded["body"]), recorded["body"]), Is.True,
                    reply.ToJsonString());
                Assert.That(cluster.Log.ToString(), Does.Not.Contain("node n4 serves"), "only gRPC is open");
                continue;
            }

            isMember = true;
            await TestCluster.UntilAsync(
                () => cluster.Log.ToString().Contains("node n4 serves", StringComparison.Ordinal), "Redis at n4");
            Assert.That(cluster[3].Consensus.Status.LastSnapshotIndex, Is.Positive, "it began with a snapshot");
            await cluster.AppliedEverywhereAsync((await cluster.SetAsync("k", "w")).Index);
        }

        var removed = Recordings.Rows("join.jsonl").First();
        removed["node"] = "n3";
        Assert.That(
            async () => (string)(await CallAsync(rpc, cluster, removed))["body"]!["state"]!,
            Is.EqualTo("RAFT_ADMIN_STATE_SHUTDOWN").After(20_000, 20));
    }

    [Test]
    public async Task An_absent_node_is_neither_added_nor_promoted_and_only_a_newcomer_gets_a_snapshot()
    {
        await using var cluster = new TestCluster(1, joiners: 1) { Adjust = Recordings.AsUpstream };
        await cluster.StartAllAsync();
        using var members = new MembershipClient(cluster);
        var refused =
            $"probe transaction attempt capability peer {cluster.Address(1)}: rpc error: code = Unavailable desc = "
            + $"connection error: desc = \"transport: Error while dialing: dial tcp {cluster.Address(1)}: connect: "
            + "connection refused\"";

        Assert.That(await RefusalAsync(members.AddLearnerAsync(1)), Is.EqualTo(refused));
        Assert.That(await RefusalAsync(members.AddVoterAsync(1)), Is.EqualTo(refused));
        await cluster.StartAsync(1);
        var added = await members.AddLearnerAsync(1);
        await cluster.AppliedEverywhereAsync((await cluster.SetAsync("k", "v")).Index);
        var snapshot = cluster[0].Consensus.Status.LastSnapshotIndex;
        await cluster.StopAsync(1);
        Assert.That(await RefusalAsync(members.PromoteAsync(1, added)), Does.StartWith("probe transaction attempt"));
        await members.RemoveAsync(1);

        Assert.That(snapshot, Is.AtLeast(added));
        Assert.That(cluster[0].Consensus.Status.LastSnapshotIndex, Is.EqualTo(snapshot));
    }

    [Test]
    public async Task Wiped_member_gets_the_keys_and_an_unused_epoch()
    {
        await using var cluster = await RolledOutAsync();
        using var members = new MembershipClient(cluster);
        using var rollout = new RolloutClient(cluster);
        var epochs = new List<ushort>();
        for (var life = 0; life < 2; life++)
        {
            await cluster.StartAsync(1);
            await members.AddLearnerAsync(1);
            await cluster.AppliedEverywhereAsync((await cluster.SetAsync($"k{life}", "v")).Index);
            epochs.Add(rollout.Sidecar(1).Keys[1].LocalEpoch);
            await TestCluster.UntilAsync(() => rollout.Registered("n2", 1) == epochs[^1], "registration of n2");
            Assert.That(cluster.RunningValues(1), Is.EqualTo(cluster.RunningValues(0)));
            await members.RemoveAsync(1);
            await cluster.StopAsync(1);
            Directory.Delete(cluster.PathOf(1, ""), recursive: true);
        }

        Assert.That(epochs[1], Is.GreaterThan(epochs[0]));
    }

    [Test]
    public async Task Members_adopt_the_address_of_the_entry_and_keep_it_over_a_restart()
    {
        await using var cluster = new TestCluster(1, joiners: 1);
        cluster.Adjust = options => Recordings.AsUpstream(options);
        await cluster.StartAsync(0, 1);
        await cluster.LeaderAsync();
        var alias = cluster.Address(1).Replace("127.0.0.1", "localhost", StringComparison.Ordinal);
        using var rpc = new RpcClient();
        await rpc.CallAsync(
            cluster.Address(0),
            (calls, options) =>
                new RaftAdmin.RaftAdminClient(calls).AddLearnerAsync(new() { Id = "n2", Address = alias }, options),
            Limit,
            CancellationToken.None);

        await cluster.StopAsync(0);
        cluster.Adjust = options => Recordings.AsUpstream(options) with
        {
            BootstrapMembers = [.. options.BootstrapMembers, new("n2", cluster.Address(1), IsLearner: false)],
        };
        await cluster.StartAsync(0);

        Assert.That(cluster[0].Consensus.Status.Members.Single(member => member.Id == "n2").Address, Is.EqualTo(alias));
    }

    [Test]
    public async Task Sidecar_made_from_the_answer_of_ResyncSidecar_works()
    {
        await using var cluster = await RolledOutAsync();
        using var members = new MembershipClient(cluster);
        await cluster.StartAsync(1);
        await members.AddLearnerAsync(1);
        using var rollout = new RolloutClient(cluster);
        await TestCluster.UntilAsync(
            () => rollout.Registered("n2", 1) > 0 && rollout.Registered("n2", 2) > 0, "registrations of n2");
        await cluster.StopAsync(1);
        await cluster.SetAsync("missed", "v");

        using var rpc = new RpcClient();
        var answer = await new EncryptionAdminClient(rpc, cluster.Address(0), Limit)
            .ResyncSidecarAsync(NodeIdentity.Of("n2").FullId, CancellationToken.None);
        var made = rollout.Sidecar(0) with { RaftAppliedIndex = answer.LeaderLatestAppliedIndex };
        foreach (var (id, epoch) in answer.WriterRegistryForCaller)
            made = made.WithKey(id, made.Keys[id] with { LocalEpoch = (ushort)epoch });
        new SidecarFile(cluster.SidecarPath(1)).Write(made);
        await cluster.StartAsync(1);
        await cluster.AppliedEverywhereAsync((await cluster.SetAsync("later", "v")).Index);

        Assert.That(made.RaftAppliedIndex, Is.GreaterThan(rollout.Sidecar(0).RaftAppliedIndex));
        Assert.That(cluster.RunningValues(1), Is.EqualTo(cluster.RunningValues(0)));
    }

    [Test]
    public async Task Our_methods_and_fields_are_hidden()
    {
        await using var cluster = await RolledOutAsync();
        using var rpc = new RpcClient();
        var admin = new EncryptionAdminClient(rpc, cluster.Address(0), Limit);

        var capability = await admin.GetCapabilityAsync(CancellationToken.None);
        var state = await admin.GetSidecarStateAsync(CancellationToken.None);
        var refusal = await Assert.ThrowsAsync<RpcException>(() => admin.VerifyStoreAsync(CancellationToken.None));

        var id = NodeIdentity.Of("n1").FullId;
        Assert.That(
            capability,
            Is.EqualTo(new CapabilityReport
            {
                EncryptionCapable = true,
                SidecarPresent = true,
                FullNodeId = id,
                StorageEnvelopeV2Capable = true,
            }));
        Assert.That((state.PurposesById.Count, state.StorageEnvelopeCutoverIndex, state.ActiveStorageId),
            Is.EqualTo((0, 0UL, 1U)));
        Assert.That(refusal!.Code, Is.EqualTo(RpcCode.Unimplemented));
    }

    private static async Task<TestCluster> RolledOutAsync()
    {
        var cluster = new TestCluster(1, joiners: 1) { IsCapable = true, Adjust = Recordings.AsUpstream };
        await cluster.StartAllAsync();
        using var rollout = new RolloutClient(cluster);
        await rollout.BootstrapAsync(1, 2);
        await rollout.EnableStorageAsync();
        await rollout.EnableRaftAsync();
        await cluster.SetAsync("old", "v");
        return cluster;
    }

    private static async Task<string> RefusalAsync(Task call) =>
        (await Assert.ThrowsAsync<RpcException>(() => call))!.Message;

    private static string Outcome(JsonNode reply) =>
        $"{reply["code"]} {Recordings.Normalize((string?)reply["message"] ?? "")}";

    /// <summary>
    /// The fields of a body that the recording has: the formatter also writes the defaults of our extensions.
    /// </summary>
    private static JsonObject? Recorded(JsonNode? body, JsonNode? recorded) =>
        body is null ? null : new JsonObject(body.AsObject()
            .Where(field => recorded!.AsObject().ContainsKey(field.Key))
            .Select(field => KeyValuePair.Create(field.Key, field.Value?.DeepClone())));

    private static async Task<JsonNode> CallAsync(RpcClient rpc, TestCluster cluster, JsonNode row)
    {
        var names = ((string)row["method"]!).Split('/');
        var service = names[0] == "RaftAdmin" ? RaftAdmin.Descriptor : EncryptionAdmin.Descriptor;
        var described = service.FindMethodByName(names[1]);
        var request =
            row["request"]!.ToJsonString().Replace("127.0.7.4:21100", cluster.Address(3), StringComparison.Ordinal);
        if (row["request"]!["min_applied_index"]?.ToString() == "34")
            request = request.Replace("\"34\"", "1", StringComparison.Ordinal);
        var marshaller =
            Marshallers.Create<IMessage>(message => message.ToByteArray(), described.OutputType.Parser.ParseFrom);
        var method = new Method<IMessage, IMessage>(MethodType.Unary, names[0], names[1], marshaller, marshaller);
        try
        {
            var body = await rpc.CallAsync(
                cluster.Address(((string)row["node"]!)[1] - '1'),
                (calls, options) =>
                    calls.AsyncUnaryCall(method, null, options, described.InputType.Parser.ParseJson(request)),
                Limit,
                CancellationToken.None);
            return new JsonObject { ["code"] = "OK", ["body"] = JsonNode.Parse(AsRecorded.Format(body)) };
        }
        catch (RpcException e)
        {
            return new JsonObject { ["code"] = e.Code.ToString(), ["message"] = e.Message };
        }
    }
}
