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

    [Test]
    public void A_position_without_a_request_has_no_quote([Values(-1, 2, 3)] int position) =>
        Assert.That(OperationQuote.Create(Sequence, new(0, position)), Is.Null);
}
