using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Workloads.Reproductions;

namespace Elastickv.Jepsen.Cli.Tests.Repro;

[TestFixture]
internal sealed class RequestFileTests
{
    private const string Busy = """{"error":"BUSY now"}""";

    [TestCase("GET k => 1 or null", "null", ExpectedResult = Verdict.Valid)]
    [TestCase("GET k => \"a or ${ns}\"", "\"a or x\"", ExpectedResult = Verdict.Valid)]
    [TestCase("GET k => 1", "\"1\"", ExpectedResult = Verdict.Invalid)]
    [TestCase("GET k => [1]", "[1,2]", ExpectedResult = Verdict.Invalid)]
    [TestCase("GET k => {} not -1", "-1", ExpectedResult = Verdict.Invalid)]
    [TestCase("GET k => {} not -1", Busy, ExpectedResult = Verdict.Unknown)]
    [TestCase("""GET k => 1 not {"error":"BUSY"}""", Busy, ExpectedResult = Verdict.Invalid)]
    [TestCase("""GET k => {"a":1}""", """{"a":1,"b":2}""", ExpectedResult = Verdict.Valid)]
    [TestCase("""DBSIZE => {"at-least":5}""", "5", ExpectedResult = Verdict.Valid)]
    [TestCase("""DBSIZE => {"at-least":5}""", "4", ExpectedResult = Verdict.Invalid)]
    [TestCase("INCR k || INCR k", $"[1,{Busy}]", ExpectedResult = Verdict.Unknown)]
    [TestCase("~INCR k || INCR k", $"[1,{Busy}]", ExpectedResult = Verdict.Valid)]
    [TestCase("~INCR k || INCR k", $"[{Busy},{Busy}]", ExpectedResult = Verdict.Unknown)]
    public Verdict A_reply_is_classified_as_correct_wrong_or_inconclusive(string row, string reply) =>
        RequestFile.Parse($"{row}\nPING => 1", "file").Rows[0].Check(JsonNode.Parse(reply), "x");

    [TestCase("""{"a":{"b":2,"c":3},"d":4}""", ExpectedResult = """{"a":{"b":2}}""")]
    [TestCase("""{"a":{"c":3},"d":4}""", ExpectedResult = """{"a":{"c":3}}""")]
    [TestCase("""{"a":{"b":2},"error":4}""", ExpectedResult = """{"a":{"b":2},"error":4}""")]
    public string? A_wrong_reply_is_shown_with_the_fields_that_its_row_checks(string reply) =>
        RequestFile.Parse("""GET k => {"a":{"b":1}}""", "f").Rows[0].Narrow(JsonNode.Parse(reply), "x")?.ToJsonString();

    [TestCase("timeout", ExpectedResult = true)]
    [TestCase("no connection", ExpectedResult = false)]
    public bool A_missing_response_proves_the_bug_only_for_the_listed_reason(string reason) =>
        RequestFile.Parse("""GET k => 1 not {"no-answer":"timeout"}""", "f").Rows[0].IsWrongLoss(reason);

    [Test]
    public void Separators_in_quotes_are_text_and_deeper_lines_continue_a_row()
    {
        var file = RequestFile.Parse("  rounds 2\r\n  SET k \"a ; \\\" || b\" ; GET k\r\n    || DEL k => 1\r\n", "f");

        Assert.That(file.Rounds, Is.EqualTo(2));
        Assert.That(file.Rows.Single().Sides.Select(side => side.Count), Is.EqualTo([2, 1]));
    }

    [TestCase("SET k v", "no reply is checked")]
    [TestCase("GET k => OK", "not JSON")]
    [TestCase("GET k =>", "not JSON")]
    [TestCase("GET k || || GET k => 1", "no operation")]
    [TestCase("GET ${key} => 1", "not defined")]
    [TestCase("rounds 0", "give 1 to")]
    [TestCase("half-close GET k => 1", "HTTP")]
    [TestCase("SLEEP 1 ; GET k => 1", "only Redis")]
    public void A_malformed_request_file_is_rejected_with_the_reason(string text, string reason) => Assert.That(
        () => RequestFile.Parse(text, "file"), Throws.TypeOf<MalformedInputException>().With.Message.Contains(reason));
}
