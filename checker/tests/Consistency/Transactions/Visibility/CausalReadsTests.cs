using System.Numerics;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Visibility;
using Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Graphs;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Visibility;

internal sealed class CausalReadsTests
{
    private const int Keys = 40;

    /// <summary>Each transaction reads what two wrote that stand after it in the history, and writes one key. 512 writers are asked for at once.</summary>
    [Test]
    public void A_write_is_missed_if_the_reader_follows_from_it_and_the_version_it_read_does_not([Values(100, 700)] int count)
    {
        var random = new Random(count);
        var sources = Enumerable.Range(0, count).Select(reader => new[] { reader + random.Next(1, 20), reader + random.Next(20, 60) }).ToArray();
        var past = new BigInteger[count + 60];
        for (var reader = count - 1; reader >= 0; reader--)
            past[reader] = sources[reader].Where(source => source < count).Aggregate(BigInteger.Zero, (all, source) => all | past[source] | (BigInteger.One << source));
        var expected =
            from reader in Enumerable.Range(0, count)
            from read in Enumerable.Range(0, 2)
            let source = sources[reader][read]
            from writer in Enumerable.Range(0, (count / Keys) + 1).Select(i => (i * Keys) + (source % Keys))
            where writer != source && !(past[reader] >> writer).IsEven && (past[source] >> writer).IsEven
            select new MissedWrite(reader, (3 * reader) + read, (3 * writer) + 2);

        var history = new DrawnHistory(sources.Select((two, writer) => $"{Read(two[0])}; {Read(two[1])}; w k{writer % Keys} {writer}"));
        Assert.That(FindMissed(history).OrderBy(missed => (missed.Read, missed.Missed)).ToArray(), Is.EqualTo(expected.ToArray()).And.Not.Empty);

        string Read(int source) => source < count ? $"r k{source % Keys} {source}" : $"r k{source % Keys} nil";
    }

    [TestCase(true, 1, 3 + 2)]
    [TestCase(false, 0, 3 + 1)]
    public void Each_transaction_counts_as_a_step_and_what_it_read_only_if_it_was_committed(bool isCommitted, int missed, int steps)
    {
        var history = new DrawnHistory("w x 1 | r x 1; w y 1 | r y 1; r x nil");
        history.Committed[2] = isCommitted;
        Assert.That((FindMissed(history).Count, history.Meter.StepsOf(() => FindMissed(history))), Is.EqualTo((missed, steps)));
    }

    private static List<MissedWrite> FindMissed(DrawnHistory history)
    {
        var facts = history.FactsOfRegisters();
        return [.. new CausalReads(history.Index, new ExternalReads(history.Index, facts, history.Committed), facts, history.Committed, history.Meter.Budget).FindMissed()];
    }
}
