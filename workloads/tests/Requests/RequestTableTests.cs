using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Tests.Requests;

[TestFixture]
internal sealed class RequestTableTests
{
    private static readonly List<RequestTable> Shipped = TableReader.ReadShipped().Tables;

    [Test]
    public void A_pass_sends_every_row_and_depends_only_on_the_seed()
    {
        var rows = Shipped.SelectMany(table => table.Sections.Values)
            .SelectMany(section => section.First.Concat(section.Any).Concat(section.Last));
        var (one, again) = (Draw(1), Draw(1));
        var sent = one.CountBy(request => request.Name).ToDictionary();

        Assert.That(rows.CountBy(row => row.Name).Where(row => sent[row.Key] < row.Value), Is.Empty);
        Assert.That(sent.Keys, Does.Contain("HSET in MULTI").And.Contain("ZADD in EVAL"));
        Assert.That((one.SequenceEqual(again), one.SequenceEqual(Draw(2))), Is.EqualTo((true, false)));

        static List<Request> Draw(ulong seed) =>
            [.. RequestSequence.DrawPass(Shipped, new SeededRandom(seed)).SelectMany(sequence => sequence.Requests)];
    }

    [TestCase("any GET k", 1)]
    [TestCase("protocol redis\nany GET k", 2)]
    [TestCase("protocol redis\nlet x = ${x}", 2)]
    [TestCase("protocol redis\nsection s\nGET k", 3)]
    [TestCase("protocol redis\nsection s\nany GET \"k", 3)]
    [TestCase("protocol redis\nsection s\nany GET ${nope}", 3)]
    [TestCase("protocol redis\nsection s\nany SLEEP long", 3)]
    [TestCase("protocol sqs\nsection s\nany SendMessage {\n  \"a\":", 3)]
    [TestCase("protocol s3\nsection s\nany GetObject {\"Bogus\":1}", 3)]
    [TestCase("protocol s3\nsection s\nany HTTP {\"Path\":\"no-slash\"}", 3)]
    [TestCase("protocol redis\nsection s\nany GET ${dek:1}", 3)]
    [TestCase("protocol admin\nsection s\nfirst START 9", 3)]
    [TestCase("protocol admin\nsection s\nfirst SEND nothing", 3)]
    [TestCase("protocol admin\nsection s\nfirst RaftAdmin.Status:leader {}", 3)]
    public void A_wrong_line_is_refused_by_its_number(string text, int line)
    {
        var failure = Assert.Throws<MalformedInputException>(() => new TableReader().Add("rows.txt", text));

        Assert.That(failure.Line, Is.EqualTo(line));
    }

    [Test]
    public void A_RawKV_row_among_Redis_rows_is_pasted_as_a_gRPC_call()
    {
        var lines = PasteText.Format("redis", [new("RawPut", "k \\xff"), new("GET", "k")], "k").ToList();

        Assert.That(lines[0], Does.StartWith("grpcurl").And.Contain("\"/w==\"").And.EndWith("RawKV/RawPut"));
        Assert.That(lines[1], Is.EqualTo("GET k"));
    }

    [Test]
    public void Transactions_have_distinct_items_on_both_sides_of_the_limit()
    {
        var table = Shipped.Single(one => one.Protocol == "dynamodb");
        var draw = new RequestDraw(table, new SeededRandom(1));

        var sizes = table.Sections["transaction-limits"].First.Where(row => row.Operation == "TransactGetItems")
            .Select(row => JsonNode.Parse(Placeholders.Fill(draw.Fill(row), "ns", (_, _) => null).Arguments)!)
            .Select(json => json["TransactItems"]!.AsArray().DistinctBy(item => $"{item}").Count());

        Assert.That(sizes, Is.EqualTo([100, 101]));
    }

    [Test]
    public void Every_byte_survives_quoting()
    {
        var word = string.Concat(Enumerable.Range(0, 256).Select(code => (char)code));

        Assert.That(RedisWords.Split($"{RedisWords.Quote(word)} {RedisWords.Quote("")}"), Is.EqualTo([word, ""]));
    }

    [Test]
    public void Ids_and_order_are_not_compared_but_each_side_keeps_its_receipts()
    {
        var filter = new ReplyFilter(Shipped.Single(table => table.Protocol == "sqs"), "tw0000007", "127.0.0.1:9");
        var raw = JsonNode.Parse(
            """{"Messages":[{"ReceiptHandle":"1","Body":"tw0000007"},{"ReceiptHandle":"2","Body":"a"}]}""");

        Assert.That(
            filter.Accept(new Request("ReceiveMessage", "{}"), raw).Text,
            Is.EqualTo(
                """{"Messages":[{"Body":"a","ReceiptHandle":"*1"},{"Body":"tw0000000","ReceiptHandle":"*2"}]}"""));
        Assert.That(filter.FindField("ReceiptHandle", 1), Is.EqualTo("1"));
    }
}
