using Elastickv.Jepsen.Checker.Benchmarks;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Oracles;

namespace Elastickv.Jepsen.Checker.Tests.Benchmarks;

internal sealed class EveryOrderTests
{
    private const int Histories = 2_000;

    [Test]
    public void Exhaustive_search_agrees_with_the_oracle()
    {
        var valid = 0;
        for (var seed = 0; seed < Histories; seed++)
        {
            var table = CallTable.Pair(new RandomHistory(new Random(seed)).Make());
            var expected = BruteForce.IsLinearizable([.. table], OperationValue.Nil, BruteForce.Register);
            valid += expected ? 1 : 0;
            Assert.That(new EveryOrder(table).IsLinearizable(), Is.EqualTo(expected), $"seed {seed}");
        }

        Assert.That(valid, Is.InRange(Histories / 5, Histories / 5 * 4));
    }

    [Test]
    public void Exhaustive_search_counts_its_steps()
    {
        var everyOrder = new EveryOrder(CallTable.Pair(new HistoryBuilder().Write(1, 0, 1).Read(1, 2, 3).ToHistory()));

        Assert.That((everyOrder.IsLinearizable(), everyOrder.Steps), Is.EqualTo((true, 2L)));
    }

    [Test]
    public void A_write_that_failed_explains_no_read() =>
        Assert.That(new EveryOrder(CallTable.Pair(new HistoryBuilder().FailedWrite(1, 0, 1).Read(1, 2, 3).ToHistory())).IsLinearizable(), Is.False);
}
