using Elastickv.Jepsen.Checker.Consistency.Limits;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Visibility;

/// <summary>
/// Finds candidate fractured reads, in which a reader saw one write of a transaction but a different version of another
/// key that it wrote.
/// </summary>
internal static class AtomicReads
{
    public static IEnumerable<MissedWrite> FindMissed(ExternalReads reads, VersionFacts facts, bool[] committed, CheckBudget budget)
    {
        for (var reader = 0; reader < committed.Length; reader++)
        {
            if (!committed[reader])
                continue;
            budget.CountSteps(1);
            foreach (var writer in reads.SourcesOf(reader).Distinct())
            {
                foreach (var write in reads.WritesOf(writer))
                {
                    foreach (var read in reads.Of(reader))
                    {
                        if (reads.KeyOf(read) == reads.KeyOf(write) && facts.SourceOf(read) != write)
                            yield return new MissedWrite(reader, read, write);
                    }
                }
            }
        }
    }
}
