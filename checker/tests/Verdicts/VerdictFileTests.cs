using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Verdicts;

internal sealed class VerdictFileTests
{
    private const string Whole = """
        {"version":2,"verdict":"invalid","results":[
        {"checker":"a","verdict":"invalid","looked":{"keys":3},"findings":[
        {"kind":"lost","message":"gone","doubt":true,"subject":"kill","variant":"v","frames":["f"],"key":"k","node":"n1","capture":"final","file":"a/b","offset":7,"time":8,"operations":[1,2]}]},
        {"checker":"b","verdict":"unknown","looked":{},"findings":[],"not-tested":[{"reason":"not-reached","name":"kill","why":"x"}]},
        {"checker":"c","verdict":"valid","looked":{},"findings":[]}],"causes":[
        {"mechanism":"m","signature":"m: s","what":"w","expected":"e","findings":2,"time":5,"after":"kill","known":"K-1","matched-by":"symptom","nodes":["n1"],"keys":["k"],
        "consequences":["c"],"not-accepted":["c"],"in-flight":["read"],"first":{"kind":"x","message":"y"}},
        {"mechanism":"n","what":"v","findings":1,"nodes":[],"keys":[],"first":{"kind":"x","message":"y"}}],
        "not-tested":[{"reason":"not-reached","name":"kill","why":"x"}]}
        """;

    [Test]
    public void Every_documented_property_is_written_as_it_was_read()
    {
        var stream = new MemoryStream();
        VerdictFile.Write(Read(Whole), stream);

        Assert.That(JsonNode.Parse(stream.ToArray())!.ToJsonString(), Is.EqualTo(Whole.ReplaceLineEndings("")));
    }

    [Test]
    public void Causes_may_be_left_out() => Assert.That(Read("""{"results":[]}""").Causes, Is.Empty);

    [Test]
    public void A_newer_version_is_refused_by_its_number() =>
        Assert.That(() => Read("""{"version":3}"""), Throws.TypeOf<MalformedInputException>().With.Message.Contains("version 3"));

    [TestCase("""{"results":[{"checker":null}]}""", "\"checker\" is null")]
    [TestCase("""{"results":[{"checker":"a","verdict":"fine"}]}""", "\"fine\" is not a verdict")]
    public void A_malformed_verdict_is_rejected_with_the_reason(string text, string reason) =>
        Assert.That(() => Read(text), Throws.TypeOf<MalformedInputException>().With.Message.EqualTo($"test: is not a verdict: {reason}"));

    private static RunVerdict Read(string text) => VerdictFile.Read(new MemoryStream(Encoding.UTF8.GetBytes(text)), "test");
}
