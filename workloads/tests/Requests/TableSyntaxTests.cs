using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Twins;

namespace Elastickv.Jepsen.Workloads.Tests.Requests;

[TestFixture]
internal sealed class TableSyntaxTests
{
    private const string Head = "protocol redis # mine\nsection s\n";

    [TestCase("  any GET a\n  any GET b", ExpectedResult = "GET,a;GET,b")]
    [TestCase("any\tSET\tk\n\t# why\n\tv\r", ExpectedResult = "SET,k,v")]
    [TestCase("any SET k 1  # it's \"one", ExpectedResult = "SET,k,1")]
    [TestCase("any SET #k \"a # b\" 'c # d'", ExpectedResult = "SET,#k,a # b,c # d")]
    [TestCase(@"any SET 'a ""b"" \n \'' it's", ExpectedResult = @"SET,a ""b"" \n ',it's")]
    [TestCase("any SET k \"a\\nb\\t\"", ExpectedResult = "SET,k,a\nb\t")]
    [TestCase("any EVAL \"local\n  first = 1\" 0", ExpectedResult = "EVAL,local first = 1,0")]
    [TestCase("let c = red|'a|b' | x${1|2}\nany GET ${c}", ExpectedResult = "GET,a|b;GET,red;GET,x1;GET,x2")]
    public string Rows_are_sent_as_typed(string rows) =>
        string.Join(';', Draw(Head + rows).Select(row => string.Join(',', RedisWords.List(row))));

    [TestCase("'a ${name}'")]
    [TestCase("\"a ${value}\"")]
    public void A_variable_in_quotes_stays_one_word(string word) =>
        Assert.That(Draw($"{Head}any GET {word}").Select(row => RedisWords.List(row).Count), Is.All.EqualTo(2));

    [TestCase("{\n\t\"a\": 1\n\t}")]
    [TestCase("{\n\"a\": 1 # one\n\n}")]
    public void Pasted_JSON_is_one_row(string json) => Assert.That(
        Draw($"protocol DynamoDB\nsection s\nany GetItem {json}").Single().Arguments, Is.EqualTo("{ \"a\": 1 }"));

    [Test]
    public void A_variable_hides_an_earlier_one_only_in_its_own_file() => Assert.That(
        Draw(Head + "let k = old\nany A ${k}", Head + "pin k = new\nany B ${k}", Head + "any C ${k}")
            .Select(row => row.Arguments),
        Is.EqualTo(["old", "new", "old"]));

    [TestCase("  GET k", 3)]
    [TestCase("  any GET k\n  ayn GET k", 4)]
    [TestCase("any GET 'k", 3)]
    [TestCase("let k = 1\nlet k = 2", 4)]
    public void A_line_that_cannot_be_sent_as_meant_is_refused(string rows, int line) =>
        Assert.That(Assert.Throws<MalformedInputException>(() => Draw(Head + rows))?.Line, Is.EqualTo(line));

    [TestCase("\nlet xNEXT = ${xTHIS}${xTHIS}", 30)]
    [TestCase("\nlet xNEXT = ${xTHIS}", 30_000)]
    [TestCase("${a|b}", 30_000)]
    [TestCase("${fill:9999999}", 7)]
    public void Unbounded_expansion_is_refused(string piece, int count)
    {
        var pieces = Enumerable.Range(0, count).Select(at => piece
            .Replace("NEXT", $"{at + 1}", StringComparison.Ordinal).Replace("THIS", $"{at}", StringComparison.Ordinal));

        Assert.Throws<MalformedInputException>(() => Draw($"{Head}let x0 =\nany GET {string.Concat(pieces)}"));
    }

    [TestCase("S", 4, "aws ")]
    [TestCase("S", 40_000, "printf ")]
    [TestCase("B", 4, "printf ")]
    public void The_AWS_CLI_gets_no_long_or_binary_request(string type, int length, string start) => Assert.That(
        PasteText.Format("dynamodb", [new("PutItem", $"{{\"{type}\":\"{new string('A', length)}\"}}")], "").Single(),
        Does.StartWith(start).And.Not.Contain("/dev/stdin"));

    [Test]
    public void Rows_that_failed_or_were_not_sent_are_named()
    {
        var reader = new TableReader();
        reader.Add("mine", Head + "any GET k\nany SETT k\nany KEYS *");
        var (added, rows) = (new AddedRows(reader.Added), reader.Tables[0].Sections["s"].Any);
        List<Reply> replies = [new(rows[0], "v", "v"), new(rows[1], ReplyJson.Parse("{\"error\":1}"), 1)];

        added.Count(new Trial(new(reader.Tables[0], [.. rows]), replies, replies));

        Assert.That(
            added.Describe(),
            Is.EqualTo(
                ["mine: 2 of 3 rows were sent", "mine:4: SETT only ever failed: 1", "mine:5: a row was not sent"]));
    }

    private static List<Request> Draw(params string[] files)
    {
        var reader = new TableReader();
        foreach (var file in files)
            reader.Add("mine", file);
        var draw = new RequestDraw(reader.Tables[0], new SeededRandom(1));
        return
        [
            .. reader.Tables[0].Sections["s"].Any.SelectMany(row =>
                Enumerable.Repeat(row, 200).Select(draw.Fill).Distinct()
                    .OrderBy(one => one.Arguments, StringComparer.Ordinal)),
        ];
    }
}
