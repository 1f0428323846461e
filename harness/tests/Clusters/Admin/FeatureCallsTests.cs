using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Features;
using Elastickv.Jepsen.Harness.Clusters.Schemas;
using Elastickv.Jepsen.Harness.Tests.Clusters.Features;
using Elastickv.Jepsen.Harness.Tests.Fakes;
using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Admin;

[TestFixture]
internal sealed class FeatureCallsTests
{
    private const string Sidecar = """
        {"version":2,"raft_applied_index":9,"storage_envelope_active":true,"storage_envelope_cutover_index":3,
         "raft_envelope_cutover_index":0,"active":{"storage":5,"raft":4},"keys":{
          "1":{"purpose":"storage","wrapped":"KEY","created":"2020-01-01T00:00:00Z","local_epoch":0},
          "2":{"purpose":"raft","wrapped":"KEY","created":"2020-01-01T00:00:00Z","local_epoch":0},
          "3":{"purpose":"storage","wrapped":"KEY","created":"2020-01-01T00:00:00Z","local_epoch":0},
          "4":{"purpose":"raft","wrapped":"KEY","created":"2020-01-01T00:00:00Z","local_epoch":7},
          "5":{"purpose":"storage","wrapped":"KEY","created":"2020-01-01T00:00:00Z","local_epoch":1}}}
        """;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(60);

    [Test]
    public async Task A_retirement_fills_the_fields_that_the_build_has()
    {
        var sent = await CallAsync(
            "retire call=Drop key=id send=wait:true",
            ["Drop(Purpose purpose, uint32 id, uint64 proposer_node_id, uint32 proposer_local_epoch, bool wait)"],
            ["{}"],
            calls => calls.RetireAsync(2, Timeout, default));

        Assert.That(sent, Is.EqualTo(
        [
            $$"""Drop {"id":2,"purpose":1,"proposer_node_id":{{FullNodeId.Of("n1")}},"""
                + "\"proposer_local_epoch\":7,\"wait\":true}",
        ]));
    }

    [TestCase("rewrite", "uint64 examined, bool finished", """{"examined":1}""", false)]
    [TestCase("rewrite", "uint64 examined, bool finished", """{"finished":true}""", true)]
    [TestCase("rewrite finished=left:0", "uint64 left", """{"left":1}""", false)]
    [TestCase("rewrite finished=left:0", "uint64 left", "{}", true)]
    [TestCase("rewrite finished=state:done", "State state", """{"state":1}""", false)]
    [TestCase("rewrite finished=state:done", "State state", """{"state":2}""", true)]
    [TestCase("rewrite finished=running:false", "bool running", "{}", true)]
    [TestCase("rewrite finished=on-return", "uint32 rows", "{}", true)]
    public Task The_end_of_a_rewrite_is_read_by_name(string line, string fields, string reply, bool isFinished) =>
        CallAsync(line, [$"RewriteValues() {fields}"], [reply], async calls =>
            Assert.That((await calls.RewriteAsync(0, Timeout, default)).Finished, Is.EqualTo(isFinished)));

    [Test]
    public async Task A_reply_with_other_fields_is_not_read() => Assert.That(
        await CallAsync("rewrite", ["RewriteValues() bool started"], [], calls =>
        {
            Assert.That(
                () => calls.RewriteAsync(0, Timeout, default),
                Throws.TypeOf<GrpcException>().With.Message.Contains("its fields: started"));
            return Task.CompletedTask;
        }),
        Is.Empty);

    [Test]
    public async Task A_job_is_started_for_each_old_key_and_followed_to_its_end() => Assert.That(
        await CallAsync(
            "rewrite call=Start status=Ask",
            ["Start(uint32 dek_id)", "Ask() bool finished"],
            ["{}", "{}", """{"finished":true}""", "{}", """{"finished":true}"""],
            calls => calls.RewriteAsync(0, Timeout, default)),
        Is.EqualTo(["""Start {"dek_id":1}""", "Ask {}", "Ask {}", """Start {"dek_id":3}""", "Ask {}"]));

    /// <summary>Calls a server with these methods and replies, and returns what it received.</summary>
    private static async Task<List<string>> CallAsync(
        string line, string[] methods, string[] replies, Func<FeatureCalls, Task> call)
    {
        const int FileDescriptorResponse = 4, FrameHeader = 5;
        var (sent, schema) = (new List<string>(), OtherBuild.CreateSchema(methods));
        await using var server = await FakeGrpcServer.StartAsync(async context =>
        {
            using var body = new MemoryStream();
            await context.Request.Body.CopyToAsync(body);
            var name = context.Request.Path.Value!.Split('/')[^1];
            var reply = ProtoJson.Write(output =>
            {
                output.WriteTag(FileDescriptorResponse, WireFormat.WireType.LengthDelimited);
                output.WriteMessage(new BytesValue { Value = OtherBuild.Describe(methods).ToByteString() });
            });
            if (name != "ServerReflectionInfo")
            {
                var request = schema.Decode($".{name}In", ByteString.CopyFrom(body.ToArray()[FrameHeader..]));
                sent.Add($"{name} {request.ToJsonString()}");
                reply = schema.Encode($".{name}Out", JsonNode.Parse(replies[sent.Count - 1]));
            }

            await FakeGrpcServer.AnswerAsync(context, FakeGrpcServer.Frame(Empty.Parser.ParseFrom(reply)));
        });
        var node = new MemoryCluster(1).Nodes[0];
        await node.WriteSidecarAsync(Encoding.UTF8.GetBytes(Sidecar.Replace("KEY", new string('A', 80))), default);
        await call(new(node, new GrpcClient(server.Address), FeatureSet.Parse([line]), TimeProvider.System));
        return sent;
    }
}
