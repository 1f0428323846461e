using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.VersionOrders;

/// <summary>Infers a partial version order for one register at a time.</summary>
/// <remarks>
/// The initial version comes first, and writes follow reads. If a transaction read from another, that one's writes to
/// other keys are no newer than the versions it read there. If a transaction precedes another in process or real-time
/// order, its last version is no newer than the other's first.
/// </remarks>
/// <param name="level">The order that transactions must respect.</param>
/// <param name="keyOrder">The order that each key's versions are assumed to follow.</param>
internal sealed class RegisterOrders(
    KeyIndex index, StepChains chains, RegisterSources sources, bool[] committed, OrderLevel level, OrderLevel keyOrder, CheckBudget budget)
{
    /// <summary>
    /// Limits how many steps of an observed transaction are searched for writes to the current key. A transaction is
    /// observed if another read one of its writes.
    /// </summary>
    private const int MaxSeenSteps = 64;

    private readonly List<Interaction> _interactions = [];
    private readonly List<VersionEdge> _edges = [];
    private readonly LongMap _known = new();
    private readonly Dictionary<int, int> _lastOfProcess = [];
    private readonly List<int> _frontier = [];

    /// <summary>The committed transactions' accesses to the current key, in invocation order.</summary>
    public IReadOnlyList<Interaction> Interactions => _interactions;

    /// <summary>
    /// The directly inferred version order edges of the current key. That the initial version is first is implicit.
    /// </summary>
    public IReadOnlyList<VersionEdge> Edges => _edges;

    /// <summary>
    /// Returns whether an edge relies on data, process order or real time. An edge that follows from assuming
    /// sequential or linearizable keys counts as relying on data only.
    /// </summary>
    public OrderLevel LevelOf(in VersionEdge edge) => edge.Level <= keyOrder ? OrderLevel.Data : edge.Level;

    /// <summary>Checks whether an edge follows from the assumption of sequential or linearizable keys.</summary>
    public bool FollowsFromKeyOrder(in VersionEdge edge) => edge.Level != OrderLevel.Data && edge.Level <= keyOrder;

    public void LoadKey(int key)
    {
        _interactions.Clear();
        _edges.Clear();
        Gather(index.StepsOf(key));
        _known.Clear(_interactions.Count);
        AddOwnOrders(key);
        AddSeenOrders(key);
        if (level >= OrderLevel.Process || keyOrder >= OrderLevel.Process)
            AddProcessOrder();
        if (level >= OrderLevel.RealTime || keyOrder >= OrderLevel.RealTime)
            AddRealTimeOrder();
        budget.CountSteps(_interactions.Count);
    }

    private void Gather(ReadOnlySpan<int> steps)
    {
        for (var from = 0; from < steps.Length;)
        {
            var transaction = index.TransactionOf[steps[from]];
            var to = from + 1;
            while (to < steps.Length && index.TransactionOf[steps[to]] == transaction)
                to++;
            if (committed[transaction] && Interact(transaction, steps[from..to]) is { } interaction)
                _interactions.Add(interaction);
            from = to;
        }
    }

    private Interaction? Interact(int transaction, ReadOnlySpan<int> steps)
    {
        var (found, left) = (WriterLookup.NoWriter, WriterLookup.NoWriter);
        foreach (var step in steps)
        {
            var kind = index.Table.Steps[step].Kind;
            if (kind == StepKind.Write)
                left = step;
            else if (kind == StepKind.Read && chains.IsExternal(step) && IsVersionOfAnother(step, transaction))
                found = sources.Of(step);
        }

        if (found == WriterLookup.NoWriter && left == WriterLookup.NoWriter)
            return null;
        var (hasRead, hasWritten) = (found != WriterLookup.NoWriter, left != WriterLookup.NoWriter);
        return new Interaction(transaction, hasRead ? found : left, hasWritten ? left : found, hasRead, hasWritten);
    }

    private bool IsVersionOfAnother(int read, int transaction)
    {
        var source = sources.Of(read);
        return source == RegisterSources.Initial || (source >= 0 && !sources.IsAborted(read) && index.TransactionOf[source] != transaction);
    }

    /// <summary>
    /// Adds the edges within each transaction: from the version read, and from intermediate writes, to its final write.
    /// </summary>
    private void AddOwnOrders(int key)
    {
        foreach (var interaction in _interactions)
        {
            if (interaction is { HasRead: true, HasWritten: true, First: >= 0 })
                Add(interaction.First, interaction.Last, OrderLevel.Data, isAssumed: false);
        }

        var steps = index.StepsOf(key);
        var final = WriterLookup.NoWriter;
        for (var i = steps.Length - 1; i >= 0; i--)
        {
            if (index.Table.Steps[steps[i]].Kind != StepKind.Write || !committed[index.TransactionOf[steps[i]]])
                continue;
            if (chains.IsFinal(steps[i]))
                final = steps[i];
            else
                Add(steps[i], final, OrderLevel.Data, isAssumed: false);
        }
    }

    /// <summary>
    /// Adds the edges implied by atomic visibility: a reader of one of a transaction's writes must see its other writes
    /// or newer versions.
    /// </summary>
    private void AddSeenOrders(int key)
    {
        foreach (var interaction in _interactions)
        {
            if (!interaction.HasRead)
                continue;
            for (var step = index.Table.FirstStep(interaction.Transaction); step < index.Table.FirstStep(interaction.Transaction + 1); step++)
            {
                if (index.Table.Steps[step].Kind == StepKind.Read && chains.IsExternal(step) && sources.Of(step) >= 0 && IsVersionOfAnother(step, interaction.Transaction))
                    AddSeen(key, index.TransactionOf[sources.Of(step)], interaction.First);
            }
        }
    }

    private void AddSeen(int key, int writer, int found)
    {
        budget.CountSteps(1);
        var from = index.Table.FirstStep(writer);
        for (var step = from; step < Math.Min(from + MaxSeenSteps, index.Table.FirstStep(writer + 1)); step++)
        {
            if (index.Table.Steps[step].Kind == StepKind.Write && index.Table.Steps[step].Key == key && chains.IsFinal(step) && step != found && !IsSameWriter(found, writer))
                Add(step, found, OrderLevel.Data, isAssumed: true);
        }
    }

    private bool IsSameWriter(int version, int writer) => version >= 0 && index.TransactionOf[version] == writer;

    private void AddProcessOrder()
    {
        _lastOfProcess.Clear();
        for (var later = 0; later < _interactions.Count; later++)
        {
            ref readonly var row = ref index.Table.Rows[_interactions[later].Transaction];
            if (_lastOfProcess.TryGetValue(row.Process, out var earlier))
                Add(_interactions[earlier], _interactions[later], OrderLevel.Process);
            if (row.Outcome == OperationType.Ok)
                _lastOfProcess[row.Process] = later;
        }
    }

    /// <summary>
    /// Adds real-time edges in one sweep, keeping a frontier of the latest completed transactions. The frontier's size
    /// is bounded by the concurrency.
    /// </summary>
    private void AddRealTimeOrder()
    {
        var rows = index.Table.Rows;
        var byEnd = new int[_interactions.Count];
        var ends = new int[_interactions.Count];
        for (var i = 0; i < byEnd.Length; i++)
            (byEnd[i], ends[i]) = (i, rows[_interactions[i].Transaction].End);
        Array.Sort(ends, byEnd);
        _frontier.Clear();
        var ended = 0;
        for (var later = 0; later < _interactions.Count; later++)
        {
            var start = rows[_interactions[later].Transaction].Start;
            for (; ended < ends.Length && ends[ended] < start; ended++)
                EndAt(byEnd[ended]);
            foreach (var earlier in _frontier)
                Add(_interactions[earlier], _interactions[later], OrderLevel.RealTime);
        }
    }

    private void EndAt(int interaction)
    {
        var start = index.Table.Rows[_interactions[interaction].Transaction].Start;
        for (var i = _frontier.Count - 1; i >= 0; i--)
        {
            if (index.Table.Rows[_interactions[_frontier[i]].Transaction].End < start)
                _frontier.RemoveAt(i);
        }

        _frontier.Add(interaction);
    }

    private void Add(in Interaction earlier, in Interaction later, OrderLevel reliesOn) => Add(earlier.Last, later.First, reliesOn, later.HasRead);

    private void Add(int from, int to, OrderLevel reliesOn, bool isAssumed)
    {
        if (from == to)
            return;
        var pair = ((long)from << 32) | (uint)to;
        if (_known.FindOrAdd(pair, _edges.Count) == _edges.Count)
            _edges.Add(new VersionEdge(from, to, reliesOn, isAssumed));
    }
}
