using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Cycles;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Descriptions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Explanations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.VersionOrders;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Visibility;

/// <summary>
/// Describes fractured reads and causality violations: the missed write and why it should have been visible.
/// </summary>
internal sealed class VisibilityText(
    KeyIndex index, ExternalReads reads, VersionFacts facts, IDependencyProof proof, Dictionary<(int Earlier, int Later), MissedWrite> inferred) : IDependencyProof
{
    public Anomaly Describe(string name, MissedWrite missed)
    {
        var (writer, key) = (index.TransactionOf[missed.Missed], TransactionText.KeyAt(index.Table, missed.Read));
        var between = CausalReads.Between(reads, missed.Reader, writer);
        var seen = between.Count == 0 ? "although it saw another write of that transaction" : "although it saw a write that depends on that transaction";
        int[] all = [writer, .. between.AsEnumerable().Reverse(), missed.Reader];
        return new Anomaly(
            name,
            $"{Name(missed.Reader)} read {key} as {Seen(missed.Read)} and missed {ValueAt(missed.Missed)}, which {Name(writer)} {Verb}, {seen}.",
            TransactionText.Lines(index.Table, all))
        {
            Operations = [.. all.Select(transaction => index.Table.Rows[transaction].Index)],
            Key = key,
            Parts = TransactionText.Parts(index.Table, all),
        };
    }

    public Anomaly Describe(string name, Cycle cycle) => new CycleText(index.Table, this).Describe(cycle) with { Name = name };

    public string Explain(NamedTransaction earlier, NamedTransaction later, Dependency dependency)
    {
        if (dependency.Kind != DependencyKind.Inferred)
            return proof.Explain(earlier, later, dependency);
        var missed = inferred[(earlier.Transaction, later.Transaction)];
        var between = CausalReads.Between(reads, missed.Reader, earlier.Transaction);
        var way = between.Count == 0 ? "" : $" through {string.Join(", ", between.Select(Name))}";
        return $"{Name(missed.Reader)} saw {earlier.Name}{way}, but read "
            + $"{TransactionText.KeyAt(index.Table, missed.Read)} as {Seen(missed.Read)}, which {later.Name} {Verb}, "
            + $"and not as {earlier.Name}'s {ValueAt(missed.Missed)}, which must therefore be older";
    }

    private bool IsList => index.Table.Model == TransactionModel.ListAppend;

    private string Verb => IsList ? "appended" : "wrote";

    private string Seen(int read) =>
        IsList
            ? TransactionText.ListAt(index.Table, read)
            : facts.SourceOf(read) == RegisterSources.Initial
                ? CallText.OfValue(index.Table.Initial)
                : ValueAt(facts.SourceOf(read));

    private string ValueAt(int write) => TransactionText.ValueAt(index.Table, write);

    private string Name(int transaction) => TransactionText.Name(index.Table, transaction);
}
