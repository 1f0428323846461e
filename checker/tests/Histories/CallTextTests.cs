using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Oracles;

namespace Elastickv.Jepsen.Checker.Tests.Histories;

internal sealed class CallTextTests
{
    [Test]
    public void Call_text_includes_the_node_and_marks_an_unknown_outcome() =>
        Assert.That(
            CallTable.Pair(new HistoryBuilder().Read(5, 0, 1, node: "n1").UnknownWrite(6, 2, 3).ToHistory()).Select(call => CallText.Of(call)),
            Is.EqualTo(new[] { "#1 (read 5 by process 0 at n1)", "#3 (write 6 by process 1, outcome unknown)" }));

    [TestCase(64, "")]
    [TestCase(65, "…")]
    public void A_value_is_cut_after_64_characters(int length, string end) => Assert.That(CallText.Shorten(new string('a', length)), Is.EqualTo(new string('a', 64) + end));

    [Test]
    public void Call_text_marks_a_failed_call() =>
        Assert.That(CallText.Of(CallTable.Pair(new HistoryBuilder().FailedWrite(6, 0, 1).ToHistory())[0]), Is.EqualTo("#1 (write 6 by process 0, failed)"));
}
