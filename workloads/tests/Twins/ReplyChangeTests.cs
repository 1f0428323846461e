using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Twins;

namespace Elastickv.Jepsen.Workloads.Tests.Twins;

[TestFixture]
internal sealed class ReplyChangeTests
{
    private const string Unsupported = """{"error":"ERR unsupported command 'NEW'"}""";
    private const string TooLong = """{"error":"ERR key is too long"}""", Empty = """{"error":"ERR key is empty"}""";

    [TestCase(Unsupported, "0", ExpectedResult = "new")]
    [TestCase(Unsupported, TooLong, ExpectedResult = "new")]
    [TestCase("0", Unsupported, ExpectedResult = "stricter redis NEW: requests that get \"ERR unsupported command\"")]
    [TestCase(TooLong, "0", ExpectedResult = "looser redis NEW: requests that get \"ERR key is too long\"")]
    [TestCase(TooLong, Empty, ExpectedResult = "reworded: \"too long\" -> \"empty\"")]
    [TestCase("83", "84", ExpectedResult = "changed redis NEW: 83 -> 84")]
    [TestCase("""["a","c"]""", """["a","b","c"]""", ExpectedResult = "changed redis NEW: gains \"b\"")]
    [TestCase("""{"a":{"b":1}}""", """{"a":{"b":2,"c":3}}""",
        ExpectedResult = "changed redis NEW: a.b 1 -> 2 | gains a.c")]
    public string A_changed_reply_gets_a_direction_and_items(string old, string now)
    {
        var difference = Describe("NEW", old, now);

        Assert.That(Report(difference).Fails(difference), Is.EqualTo(difference.Direction != Direction.New));
        return difference.Approval?[13..].Split("; example")[0] ?? Report(difference).Label(difference);
    }

    [Test]
    public void One_reworded_error_is_one_line_and_one_entry_in_all_operations()
    {
        var report = Report(
            Describe("GET", """{"error":"NOTLEADER no leader"}""", """{"error":"no leader"}"""),
            Describe("DEL", """{"error":"NOTLEADER it lost the lease"}""", """{"error":"it lost the lease"}"""));

        Assert.That((report.ListApprovals().Length, report.ListBugs().Count), Is.EqualTo((1, 1)));
        Assert.That(Approve(report).ApplyTo(report).Verdict, Is.Not.EqualTo(Verdict.Invalid));
    }

    [Test]
    public void An_approved_lost_guard_covers_no_other_guard_of_its_operation() =>
        Assert.That(Approve(Report(Describe("SET", TooLong, "0"))).Covers(Describe("SET", Empty, "0")), Is.False);

    [TestCase(Unsupported, "0")]
    [TestCase(TooLong, Empty)]
    [TestCase("1", "2")]
    public void A_reply_that_a_model_rejects_keeps_its_own_line(string old, string now)
    {
        var rejected = Describe("GET", old, now, wrong: "the model rejects it");

        Assert.That(Report(rejected).Fails(rejected), Is.True);
        Assert.That(Approve(Report(Describe("GET", old, now))).Covers(rejected), Is.False);
        Assert.That(Approve(Report(rejected)).Covers(rejected), Is.True);
    }

    [Test]
    public void A_line_is_read_back_whatever_the_node_has_answered(
        [Values("a | b", "x; example: y", "line\nbreak", "| ", "\u001b[2J", "two  spaces: ")] string text)
    {
        var difference = Describe("GET", "1", JsonValue.Create(text).ToJsonString());

        Assert.That(Approve(Report(difference)).Covers(difference), Is.True);
        Assert.That(difference.Line!.Items, Is.EqualTo(difference.Items).And.Length.EqualTo(1));
    }

    [Test]
    public void Encryption_may_not_add_an_operation()
    {
        var difference = Describe("NEW", Unsupported, "0");

        Assert.That(new TwinReport(TwinReport.Clear, "encrypted", 1).Fails(difference), Is.True);
    }

    private static ApprovedChanges Approve(TwinReport report) =>
        new("file", new ApprovedChanges("file", "").Update(report, addsLooser: true));

    private static TwinReport Report(params TwinDifference[] differences) =>
        new("base", "candidate", 1) { Differences = [.. differences] };

    private static TwinDifference Describe(string operation, string old, string now, string? wrong = null)
    {
        var (reader, request) = (new TableReader(), new Request(operation, "k1"));
        reader.Add("table", "protocol redis\nsection keys\nfirst GET ${ns}\n");
        var trial = new Trial(new(reader.Tables[0], [request]), [Answer(old)], [Answer(now)]);
        return new DifferenceJudge().Describe(new(trial, 0) { Opinion = new() { Wrong = wrong } }, again: null);

        Reply Answer(string json) => new(request, JsonNode.Parse(json), JsonNode.Parse(json));
    }
}
