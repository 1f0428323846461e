using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Logs;

internal sealed class CommittedLogTests
{
    [TestCase(9UL, 2UL, false, false)]
    [TestCase(10UL, 2UL, true, false)]
    [TestCase(14UL, 2UL, true, false)]
    [TestCase(15UL, 2UL, false, true)]
    [TestCase(14UL, 3UL, false, true)]
    [TestCase(15UL, 4UL, true, false)]
    [TestCase(16UL, 4UL, false, false)]
    [TestCase(15UL, 5UL, false, true)]
    [TestCase(16UL, 5UL, false, false)]
    [TestCase(9UL, 1UL, false, false)]
    [TestCase(10UL, 1UL, false, true)]
    public void An_entry_is_committed_or_lost_or_neither(ulong index, ulong term, bool isCommitted, bool isLost)
    {
        var log = CommittedLog.Of(Sketch.Run(
            Sketch.Node("n1", [.. Sketch.Empty(12, 14), .. Sketch.Empty(15, 17, term: 4)]).CommittedTo(15), Sketch.Node("n2", Sketch.Empty(10, 13)).CommittedTo(12)));

        Assert.That((log.IsCommitted(Sketch.At(index, term)), log.IsLost(Sketch.At(index, term)), log.Last), Is.EqualTo((isCommitted, isLost, 15UL)));
    }

    [Test]
    public void The_last_committed_index_may_lie_amid_a_term() =>
        Assert.That(CommittedLog.Of(Sketch.Run(Sketch.Node("n1", Sketch.Empty(5, 9)).CommittedTo(7))).Last, Is.EqualTo(7));
}
