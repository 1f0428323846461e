using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.VersionOrders;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;

/// <summary>Finds the pairs of register writes that are not ordered by reads, process order or real time.</summary>
internal sealed class RegisterPairs(KeyIndex index, RegisterOrders orders, OrderLevel level, CheckBudget budget)
{
    private readonly OpenPairs _open = new(index, budget);
    private readonly List<int> _earlier = [];
    private readonly HashSet<(int From, int To)> _known = [];
    private readonly Dictionary<int, int> _ends = [];

    public OpenPairs Find()
    {
        for (var key = 0; key < index.KeyCount; key++)
        {
            orders.LoadKey(key);
            _known.Clear();
            foreach (var edge in orders.Edges)
                _known.Add((edge.From, edge.To));
            AddPairs();
        }

        return _open;
    }

    private void AddPairs()
    {
        _ends.Clear();
        foreach (var interaction in orders.Interactions)
        {
            if (interaction is { HasRead: true, First: >= 0 })
                NoteRead(interaction);
        }

        _earlier.Clear();
        foreach (var interaction in orders.Interactions)
        {
            if (!interaction.HasWritten)
                continue;
            if (level == OrderLevel.RealTime)
                _earlier.RemoveAll(write => EndOf(write) < index.Table.Rows[interaction.Transaction].Start);
            foreach (var write in _earlier)
            {
                if (!_known.Contains((write, interaction.Last)) && !_known.Contains((interaction.Last, write)))
                    _open.Add(write, interaction.Last);
            }

            _earlier.Add(interaction.Last);
        }
    }

    private void NoteRead(in Interaction read)
    {
        _open.AddReader(read.First, read.Transaction);
        _ends[read.First] = Math.Min(EndOf(read.First), index.Table.Rows[read.Transaction].End);
    }

    /// <summary>
    /// Returns the position by which a write must have taken effect: the earliest completion of its transaction or a
    /// reader.
    /// </summary>
    private int EndOf(int write) => _ends.GetValueOrDefault(write, index.Table.Rows[index.TransactionOf[write]].End);
}
