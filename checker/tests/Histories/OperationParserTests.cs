using System.Text;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Histories;

internal sealed class OperationParserTests
{
    [TestCase("\"lost\"", "lost")]
    [TestCase("null", null)]
    [TestCase("[\"lost\", 1]", "[\"lost\", 1]")]
    public void An_error_may_be_anything(string json, string? error) =>
        Assert.That(
            Parse($$"""{ "error":{{json}},"other":{"f":1},"index":1,"time":2,"process":3,"type":"fail","f":"re\u0061d","node":null}"""),
            Is.EqualTo(new Operation { Index = 1, Time = 2, Process = 3, Type = OperationType.Fail, Function = "read", Error = error }));

    [TestCase("""{"index":"1"}""", "\"index\" is not a 64-bit integer")]
    [TestCase("""{"time":1.5}""", "\"time\" is not a 64-bit integer")]
    [TestCase("""{"node":1}""", "\"node\" is not a string")]
    [TestCase("""{"type":1}""", "\"type\" is not invoke, ok, fail or info")]
    [TestCase("""{"process":2147483648}""", "the process is not a 32-bit integer")]
    public void A_wrong_property_is_named(string line, string message) => Assert.That(() => Parse(line), Throws.TypeOf<FormatException>().With.Message.EqualTo(message));

    [Test]
    public void A_property_without_value_is_no_json([Values("type", "time")] string name) =>
        Assert.That(() => Parse($$"""{"{{name}}":,"type":"ok","f":"read"}"""), Throws.InstanceOf<System.Text.Json.JsonException>());

    [Test]
    public void One_copy_of_a_name_is_kept()
    {
        var parser = new OperationParser();
        Assert.That(parser.Parse("""{ "type":"ok","f":"read"}"""u8)!.Function, Is.SameAs(parser.Parse("""{ "type":"fail","f":"read"}"""u8)!.Function));
    }

    [Test]
    public void A_key_has_one_name_however_its_line_is_written([Values("NaN", "infinity", "info", "key")] string key)
    {
        var line = $$"""{"key":"{{key}}","type":"ok","f":"read"}""";
        Assert.That(Parse(line), Is.EqualTo(Parse(" " + line)));
    }

    private static Operation? Parse(string line) => new OperationParser().Parse(Encoding.UTF8.GetBytes(line));
}
