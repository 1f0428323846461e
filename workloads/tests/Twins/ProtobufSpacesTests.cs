using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Twins;

namespace Elastickv.Jepsen.Workloads.Tests.Twins;

/// <summary>Two builds of one source give the same error, whichever space Go's protobuf library chose.</summary>
[TestFixture("\u00a0")]
[TestFixture("\u00c2\u00a0")]
[TestFixture(@"\u00a0")]
internal sealed class ProtobufSpacesTests(string space)
{
    private const string Plain = "proto: cannot parse invalid wire-format data";

    private string Other => $"proto:{space}cannot parse invalid wire-format data";

    [Test]
    public void Signatures_are_equal() => Assert.That(ErrorSignature.Of(Other), Is.EqualTo(ErrorSignature.Of(Plain)));

    [TestCase(RequestTable.Redis, "GET k")]
    [TestCase(RequestTable.Admin, "RawKV.RawGet {}")]
    public void Errors_are_equal_but_values_are_not(string protocol, string row)
    {
        var reader = new TableReader();
        reader.Add("table", $"protocol {protocol}\nsection one\nany {row}");
        var filter = new ReplyFilter(reader.Tables[0], "namespace", "address");

        Assert.That(Accept(Fail($"{Other} id:1  ts:2")), Is.EqualTo(Accept(Fail($"{Plain} id:1 ts:2"))));
        Assert.That(Accept(Other), Is.Not.EqualTo(Accept(Plain)));

        string Accept(JsonNode reply) => filter.Accept(new("GET", "k"), reply).Text;
    }

    [Test]
    public void A_pattern_from_either_build_matches_the_other([Values] bool isPlain)
    {
        var (pattern, error) = isPlain ? (Plain, Other) : (Other, Plain);

        Assert.That(ReplyPattern.Matches(Fail(pattern), Fail(error)), Is.True);
        Assert.That(UserPatterns.Get(pattern).IsMatch(error), Is.True);
    }

    [Test]
    public void Log_lines_are_of_one_kind()
    {
        var logs = new LogKinds();

        logs.Add([$"WARN {Plain}", $"WARN {Other}"]);

        Assert.That(logs.Except(new(), minClusters: 1), Has.One.Items);
    }

    private static JsonObject Fail(string error) => new() { [ReplyJson.Error] = error };
}
