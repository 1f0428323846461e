using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.VersionOrders;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Visibility;

/// <summary>Enumerates each transaction's external reads, the transactions that it read from, and its writes.</summary>
internal sealed class ExternalReads(KeyIndex index, VersionFacts facts, bool[] committed)
{
    /// <summary>Returns a transaction's reads of initial values or of other transactions' writes.</summary>
    public IEnumerable<int> Of(int transaction)
    {
        for (var step = index.Table.FirstStep(transaction); step < index.Table.FirstStep(transaction + 1); step++)
        {
            if (index.Table.Steps[step].Kind == StepKind.Read && facts.SourceOf(step) is var source
                && (source == RegisterSources.Initial || (source >= 0 && WriterOf(source) != transaction)))
                yield return step;
        }
    }

    /// <summary>Returns the committed transactions that a transaction read from.</summary>
    public IEnumerable<int> SourcesOf(int transaction)
    {
        foreach (var read in Of(transaction))
        {
            if (facts.SourceOf(read) is >= 0 and var source && committed[WriterOf(source)])
                yield return WriterOf(source);
        }
    }

    public IEnumerable<int> WritesOf(int transaction)
    {
        for (var step = index.Table.FirstStep(transaction); step < index.Table.FirstStep(transaction + 1); step++)
        {
            if (index.Table.Steps[step].Kind == StepKind.Write)
                yield return step;
        }
    }

    public int KeyOf(int step) => index.Table.Steps[step].Key;

    private int WriterOf(int write) => index.TransactionOf[write];
}
