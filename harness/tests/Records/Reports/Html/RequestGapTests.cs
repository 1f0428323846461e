using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Records.Reports.Html;

namespace Elastickv.Jepsen.Harness.Tests.Records.Reports.Html;

internal sealed class RequestGapTests
{
    private const long Second = 1_000_000_000;

    [TestCase(1, "clients paused")]
    [TestCase(13, "awaiting replies")]
    public void A_request_gap_has_a_title_and_the_reason_for_the_wait(int answered, string title)
    {
        var first = new Operation { Index = 0, Time = Second, Process = 0, Type = OperationType.Invoke, Function = "read" };
        var history = new History(
        [
            first,
            first with { Index = 1, Time = answered * Second, Type = OperationType.Ok },
            first with { Index = 2, Time = 13 * Second },
        ]);
        var wait = new WorkaroundUsed("wait", "U-05") { Step = "f1" };

        Assert.That(
            RequestGap.FindAll(history, [RunEvent.Of(13 * Second, WorkaroundUsed.Kind, "wait", [], wait)]),
            Is.EqualTo([new RequestGap(1, 13, title, "wait for known issue U-05")]));
    }
}
