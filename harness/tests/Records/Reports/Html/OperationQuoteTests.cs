using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Records.Reports.Html;

namespace Elastickv.Jepsen.Harness.Tests.Records.Reports.Html;

internal sealed class OperationQuoteTests
{
    private static readonly OperationValue Sequence =
        OperationValue.Parse("""[["PTTL", "k", 5], ["PTTL", "k", -1], "no request"]""");

    [Test]
    public void The_named_request_is_quoted_with_its_reply() => Assert.That(
        OperationQuote.Create(Sequence, new(0, 1, "4")), Is.EqualTo(new OperationQuote(2, 3, "PTTL k", "-1", "4")));

    [TestCase("ZADD", "k", "0", "", "0", "f", ExpectedResult = "ZADD k 0 \"\" 0 f")]
    [TestCase("SADD", "k", " ", "it's", "\"\\", ExpectedResult = @"SADD k "" "" ""it's"" ""\""\\""")]
    [TestCase("SADD", "k\0", "\r\n", "é", ExpectedResult = "SADD \"k\\x00\" \"\\x0d\\x0a\" \"\\xc3\\xa9\"")]
    [TestCase("GET", "{a b}", ExpectedResult = "GET \"{a b}\"")]
    [TestCase("GetObject", """{"Key":"a  b"}""", ExpectedResult = """GetObject {"Key":"a  b"}""")]
    public string A_request_is_quoted_as_it_was_sent(params string[] words) => Quote(words);

    [Test]
    public void A_long_request_is_not_cut() =>
        Assert.That(Quote("SET", "k", new string('v', 5000)), Is.EqualTo($"SET k {new string('v', 5000)}"));

    [Test]
    public void A_position_without_a_request_has_no_quote([Values(-1, 2, 3)] int position) =>
        Assert.That(OperationQuote.Create(Sequence, new(0, position)), Is.Null);

    private static string Quote(params string[] words)
    {
        var step = OperationValue.Of([.. words.Select(word => OperationValue.Of(word)), OperationValue.Nil]);
        return OperationQuote.Create(OperationValue.Of([step]), new(0, 0))!.Request;
    }
}
