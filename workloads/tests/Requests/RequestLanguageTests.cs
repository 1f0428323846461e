using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Workloads.Reproductions;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Tests.Redis;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Workloads.Tests.Requests;

[TestFixture]
internal sealed class RequestLanguageTests
{
    [TestCase("RPUSH l a  # one element", "RPUSH l a")]
    [TestCase("SET k 'a ; b'", "SET k \"a ; b\"")]
    [TestCase("repeat 2 SADD k m${turn}", "SADD k m1/SADD k m2")]
    [TestCase("GET ${a${ns}|b}", "GET atw0000000/GET b")]
    [TestCase("in-multi SET k 'a b'; GET k", "MULTI/SET k \"a b\"/GET k/EXEC")]
    [TestCase("maybe SET k {", "SET k {")]
    public void A_table_and_a_reproduction_send_a_row_alike(string row, string sent)
    {
        var (reader, file) = (ReadTable($"first {row}"), ReadFile(row));
        var sequence = RequestSequence.DrawPass(reader.Tables, new SeededRandom(1)).Single();

        Assert.That(string.Join('/', PasteText.Format(sequence)), Is.EqualTo(sent));
        Assert.That(string.Join('/', file.ListSent().SkipLast(2)), Is.EqualTo(sent));
        Assert.That(reader.Warnings.Concat(file.Warnings), Is.Empty);
    }

    [TestCase("RPUSH l a; RPUSH l b", ExpectedResult = "RPUSH l a ; RPUSH l b")]
    [TestCase("GET k => \"v\"  # must be v", ExpectedResult = "GET k")]
    [TestCase("GET a\n# next\n  GET b", ExpectedResult = "GET a/GET b")]
    [TestCase("keys k${ns}*", ExpectedResult = "keys k${ns}*")]
    [TestCase("SET k a;b || on 3 GET k", ExpectedResult = @"SET k a\x3bb || on 3 GET k")]
    [TestCase("protocol DynamoDB\nListTables {\n\"Limit\": 1\n} => {}", ExpectedResult = "ListTables { \"Limit\": 1 }")]
    [TestCase("protocol admin\nRESTART:n2", ExpectedResult = "START 1 1/RESTART:n2")]
    public string A_reproduction_is_written_as_it_was_read(string text) =>
        string.Join('/', ReadFile(text).Rows.SkipLast(1).Select(row => RowWriter.Format(row.Protocol, row.Sides)));

    [TestCase("GET k => 1")]
    [TestCase("GET k || GET k")]
    [TestCase("EVAL s 0 a ; b")]
    [TestCase("GET k #why")]
    [TestCase("GET ${{a}|b}")]
    public void An_operator_in_a_table_row_is_sent_as_data_with_a_warning(string row)
    {
        var reader = ReadTable($"any {row}");

        Assert.That(string.Join(' ', RedisWords.List(reader.Tables[0].Sections["s"].Any.Single())), Is.EqualTo(row));
        Assert.That(reader.Warnings.Single(), Does.StartWith("mine:3: "));
    }

    [TestCase("GET k=>1")]
    [TestCase("GET k||GET k")]
    [TestCase("GET k;")]
    [TestCase("~GET k => 1")]
    public void An_operator_without_effect_in_a_reproduction_gets_a_warning(string row) =>
        Assert.That(ReadFile(row).Warnings.Single(), Does.StartWith("mine:1: "));

    [Test]
    public void The_shipped_tables_have_no_warning()
    {
        var core = TableReader.ReadShipped();

        Assert.That(core.Warnings.Concat(TableReader.AddExtendedSections(core.Tables).Warnings), Is.Empty);
        Assert.That(core.Tables[0].Sections.Values.DistinctBy(section => section.Tier), Has.Exactly(3).Items);
    }

    [TestCase("repeat 0 GET k")]
    [TestCase("on 2 GET k || GET k")]
    [TestCase("in-multi SLEEP 1")]
    [TestCase("route nowhere")]
    [TestCase("any GET k")]
    public void A_malformed_row_is_rejected_with_its_line_number(string row) =>
        Assert.That(Assert.Throws<MalformedInputException>(() => ReadFile(row))?.Line, Is.EqualTo(1));

    [TestCase("maybe GET k => 1", """{"error":"ERR"}""", ExpectedResult = Verdict.Valid)]
    [TestCase("maybe GET k => 1", "2", ExpectedResult = Verdict.Invalid)]
    [TestCase("GET k => \"${fill:3}\"", "\"abc\"", ExpectedResult = Verdict.Valid)]
    [TestCase("pin v = \"\\xff \"\nGET k => \"${v}\"", "\"ÿ \"", ExpectedResult = Verdict.Valid)]
    [TestCase("""GET k => exactly {"a":1}""", """{"a":1,"b":2}""", ExpectedResult = Verdict.Invalid)]
    public Verdict A_reply_gets_the_verdict_that_its_row_specifies(string text, string reply) =>
        ReadFile(text).DrawRound(1)[0].Check(JsonNode.Parse(reply), "x");

    [Test]
    public void A_section_takes_the_routes_that_it_names() => Assert.That(
        RequestSequence.DrawPass(ReadTable("route follower two-groups\nany GET k").Tables, new SeededRandom(1))
            .Select(sequence => sequence.Route),
        Is.EquivalentTo([Route.Follower, Route.TwoGroups]));

    [Test]
    public async Task A_second_connection_receives_what_is_pushed_to_it()
    {
        using var server = new ScriptedServer();
        await using var sender = new RequestSender(_ => server.Address, new FakeTimeProvider());
        var tables = ReadTable("first on 2 PING\nfirst PING\nfirst repeat 2 on 2 RECEIVE").Tables;
        var sending = sender.SendAsync(RequestSequence.DrawPass(tables, new SeededRandom(1))[0], "x", default);

        using var second = await server.AcceptAsync();
        await ScriptedServer.ExpectAsync(second, ScriptedServer.Ping);
        await ScriptedServer.SendAsync(second, ":1\r\n");
        using var first = await server.AcceptAsync();
        await ScriptedServer.ExpectAsync(first, ScriptedServer.Ping);
        await ScriptedServer.SendAsync(second, ":3\r\n:4\r\n");
        await ScriptedServer.SendAsync(first, ":2\r\n");

        Assert.That((await sending).Select(reply => reply.Text), Is.EqualTo(["1", "2", "3", "4"]));
    }

    private static RequestFile ReadFile(string text) => RequestFile.Parse($"{text}\nprotocol redis\nPING => 1", "mine");

    private static TableReader ReadTable(string rows)
    {
        var reader = new TableReader();
        reader.Add("mine", $"protocol redis\nsection s\n{rows}");
        return reader;
    }
}
