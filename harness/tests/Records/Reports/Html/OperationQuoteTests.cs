using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Records.Reports.Html;

namespace Elastickv.Jepsen.Harness.Tests.Records.Reports.Html;

internal sealed class OperationQuoteTests
{
    private static readonly string Filler = new('x', 200);

    private static readonly OperationValue Sequence = OperationValue.Parse($$"""
        [["SET", "k", "{{Filler}}", "OK"], ["PTTL", "k", 5], ["PTTL", "k", -1], ["PTTL", "j", -1],
         ["Query", "{\"pk\":1}", "{}"], ["Query", "{\"pk\":2}", "{}"]]
        """);

    [TestCase("A list loses its TTL. PTTL k returned -1. Preceding write: SET k x.", "3 of 6: PTTL k → -1")]
    [TestCase("PTTL j (#3, log entry 7): the reply is wrong.", "4 of 6: PTTL j → -1")]
    [TestCase("Query {pk:2} returned {}, but DynamoDB returns more.", "6 of 6: Query {\"pk\":2} → {}")]
    public void The_command_that_a_message_quotes_first_is_shown_with_its_reply(string message, string quote) =>
        Assert.That(OperationQuote.Find(Sequence, message), Is.EqualTo(quote));

    [Test]
    public void Any_other_value_is_cut_only_if_it_is_long()
    {
        Assert.That(OperationQuote.Find(OperationValue.Of(Filler), "no order"), Is.Null);
        Assert.That(OperationQuote.Find(OperationValue.Of(Filler + "y"), "no order"), Is.EqualTo(Filler + "…"));
    }
}
