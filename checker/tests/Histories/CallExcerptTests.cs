using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Oracles;

namespace Elastickv.Jepsen.Checker.Tests.Histories;

internal sealed class CallExcerptTests
{
    [Test]
    public void Calls_keep_everything_but_their_positions()
    {
        var history = new HistoryBuilder().Write(1, 0, 1).Write(2, 2, 6, node: "n1").FailedWrite(3, 3, 4).Read(2, 5, 7).Write(4, 8, 9).ToHistory();
        var calls = CallTable.Pair(history.SkipLast(1));

        Assert.That(
            CallExcerpt.Of([calls[4], calls[3], calls[2], calls[1]], HistoryNeeds.All),
            Is.EqualTo(new[] { calls[1] with { Start = 0, End = 4 }, calls[2] with { Start = 1 }, calls[3] with { Start = 3, End = 5 }, calls[4] with { Start = 6 } }));
    }

    [Test]
    public void The_first_event_of_a_history_may_be_a_completion()
    {
        var calls = new CallTable(HistoryNeeds.None) { new Operation { Index = 0, Time = 0, Process = 0, Type = OperationType.Ok, Function = "read" } };
        Assert.That(CallExcerpt.Of(calls, HistoryNeeds.None)[0].IsOk, Is.True);
    }
}
