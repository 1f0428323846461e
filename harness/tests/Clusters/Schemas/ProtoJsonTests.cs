using System.Text.Json.Nodes;
using Elastickv.Jepsen.Harness.Clusters.Schemas;
using Elastickv.Proto;
using Google.Protobuf;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Schemas;

[TestFixture]
internal sealed class ProtoJsonTests
{
    private const string Bootstrap = ".BootstrapEncryptionRequest";

    [Test]
    public void A_request_is_encoded_as_the_generated_code_does()
    {
        const string Json = """
            {"wrapped_raft_dek":"AP8=","raftDekId":4294967295,
             "writer_batch":[{"full_node_id":"18446744073709551615"},{}]}
            """;

        Assert.That(
            Create().Encode(Bootstrap, JsonNode.Parse(Json)),
            Is.EqualTo(BootstrapEncryptionRequest.Parser.ParseJson(Json).ToByteArray()));
    }

    [TestCase("{\"bogus\":1}")]
    [TestCase("{\"raft_dek_id\":1.5}")]
    [TestCase("{\"writer_batch\":[1]}")]
    public void A_request_that_does_not_fit_is_refused(string json) =>
        Assert.Throws<FormatException>(() => Create().Encode(Bootstrap, JsonNode.Parse(json)));

    [Test]
    public void A_reply_keeps_its_maps_and_its_undeclared_fields()
    {
        var known = new SidecarStateReport { StorageEnvelopeActive = true, WriterRegistryForCaller = { [1] = 0 } };
        byte[] reply = [.. known.ToByteArray(), 15 << 3, 7];

        Assert.That(
            Create().Decode(".SidecarStateReport", ByteString.CopyFrom(reply)).ToJsonString(),
            Is.EqualTo("""{"storage_envelope_active":true,"writer_registry_for_caller":{"1":0},"15":7}"""));
    }

    private static ProtoJson Create()
    {
        var schema = new ProtoJson();
        schema.Add(EncryptionAdminReflection.Descriptor.ToProto());
        return schema;
    }
}
