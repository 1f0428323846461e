using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Records.Reports.Html;

namespace Elastickv.Jepsen.Harness.Tests.Records.Reports.Html;

internal class ReportedCallsTests
{
    private static readonly History History = PageSample.History(100);

    [Test]
    public void Above_the_limit_the_first_calls_and_those_cited_by_findings_are_shown()
    {
        var last = CallTable.Pair(History)[^5];

        var calls = ReportedCalls.Of(History, [last.InvokeIndex, last.CompleteIndex, 99_999], most: 10);

        Assert.Multiple(() =>
        {
            Assert.That(calls.Count, Is.EqualTo(11));
            Assert.That(calls.Count + calls.Omitted, Is.EqualTo(CallTable.Pair(History).Count));
            Assert.That(calls.All.Last(), Is.EqualTo(last));
            Assert.That(calls.PlaceOf(last.InvokeIndex), Is.EqualTo(10));
            Assert.That(calls.PlaceOf(99_999), Is.Null);
        });
    }

    [Test]
    public void A_history_that_cannot_be_paired_has_no_operations_to_show() =>
        Assert.That(ReportedCalls.Of(new History([History[0], History[0]]), []).Count, Is.Zero);
}
