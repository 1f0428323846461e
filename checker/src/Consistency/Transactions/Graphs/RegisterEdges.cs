using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.VersionOrders;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;

/// <summary>Builds the dependency edges of rw-register transactions from the known part of the version order.</summary>
internal sealed class RegisterEdges(KeyIndex index, StepChains chains, RegisterSources sources, RegisterOrders orders, bool[] committed, EdgeList edges)
{
    private const int None = -1;

    private readonly LongMap _firstReader = new();
    private readonly List<(int Transaction, int Next)> _readers = [];

    public void AddAll()
    {
        for (var key = 0; key < index.KeyCount; key++)
        {
            orders.LoadKey(key);
            AddReads();
            AddLaterReads(key);
            AddFirstWrites();
            foreach (var edge in orders.Edges)
                Add(edge);
        }
    }

    /// <summary>Adds the dependencies of reads on writes, and gathers the readers of each version.</summary>
    private void AddReads()
    {
        _readers.Clear();
        _firstReader.Clear(orders.Interactions.Count);
        foreach (var interaction in orders.Interactions)
        {
            if (!interaction.HasRead)
                continue;
            var other = _firstReader.FindOrAdd(interaction.First, _readers.Count);
            _readers.Add((interaction.Transaction, other == _readers.Count ? None : other));
            _firstReader.Replace(interaction.First, _readers.Count - 1);
            if (interaction.First >= 0)
                edges.Add(index.TransactionOf[interaction.First], interaction.Transaction, DependencyKind.WriteRead);
        }
    }

    /// <summary>Adds write-read edges for repeated reads of a key that returned a different value.</summary>
    private void AddLaterReads(int key)
    {
        foreach (var step in index.StepsOf(key))
        {
            if (index.Table.Steps[step].Kind != StepKind.Read || chains.IsExternal(step) || sources.Of(step) < 0 || sources.IsAborted(step))
                continue;
            var (reader, writer) = (index.TransactionOf[step], index.TransactionOf[sources.Of(step)]);
            if (committed[reader] && index.Table.Steps[step].Value != index.Table.Steps[chains.Previous(step)].Value)
                edges.Add(writer, reader, DependencyKind.WriteRead);
        }
    }

    /// <summary>
    /// Adds anti-dependencies from readers of a key's initial version to its writers. Skips writers that first read a
    /// later version.
    /// </summary>
    private void AddFirstWrites()
    {
        if (_firstReader.Find(RegisterSources.Initial) == LongMap.Missing)
            return;
        foreach (var interaction in orders.Interactions)
        {
            if (interaction.HasWritten && (!interaction.HasRead || interaction.First == RegisterSources.Initial))
                AddReadersOf(RegisterSources.Initial, interaction.Transaction, OrderLevel.Data);
        }
    }

    private void Add(in VersionEdge edge)
    {
        if (edge.To == RegisterSources.Initial)
            return;
        var writer = index.TransactionOf[edge.To];
        if (edge.From >= 0 && orders.FollowsFromKeyOrder(edge))
            edges.Add(index.TransactionOf[edge.From], writer, DependencyKind.WriteWrite);
        else if (edge.IsAssumed && edge.From >= 0)
            edges.Add(index.TransactionOf[edge.From], writer, DependencyKind.Inferred, edge.Level);

        // All versions come after the initial one: its readers were added already.
        if (edge.From != RegisterSources.Initial)
            AddReadersOf(edge.From, writer, orders.LevelOf(edge));
    }

    private void AddReadersOf(int version, int writer, OrderLevel level)
    {
        for (var reader = _firstReader.Find(version); reader != None; reader = _readers[reader].Next)
            edges.Add(_readers[reader].Transaction, writer, DependencyKind.ReadWrite, level);
    }
}
