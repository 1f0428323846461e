using Elastickv.Jepsen.Checker.Consistency.Models;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Models;

internal sealed class HistoryMemoryTests
{
    [Test]
    public void An_eighth_of_the_limit_stays_free() => Assert.That(HistoryMemory.LeftOf(8L << 50), Is.InRange(6L << 50, 7L << 50));
}
