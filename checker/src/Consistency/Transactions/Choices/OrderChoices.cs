using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;

/// <summary>
/// Decides whether the writes whose order was not observed have a version order that the model allows.
/// </summary>
/// <remarks>
/// The known dependencies and the <see cref="OpenPairs"/> form a polygraph: each pair offers two sets of edges, and the
/// history is valid if some choice leaves the graph of <see cref="Moments"/> acyclic. The problem is NP-complete.
/// <see cref="PairSolver"/> solves it by clause learning, with <see cref="MomentOrder"/> detecting cycles. If there is
/// no solution, <see cref="ChoiceSearch"/> repeats the search on the unsatisfiable core to produce a readable proof.
/// </remarks>
/// <param name="graph">The known dependencies.</param>
internal sealed class OrderChoices(KeyIndex index, DependencyGraph graph, OpenPairs pairs, CommitRule rule, CheckBudget budget)
{
    /// <summary>
    /// The write pairs that form an unsatisfiable core after a failed search; empty if the known dependencies already
    /// have a cycle.
    /// </summary>
    public IReadOnlyCollection<int> UnsatisfiableCore { get; private set; } = [];

    /// <exception cref="UndecidedException">A limit was hit.</exception>
    public bool HasOrder()
    {
        try
        {
            var moments = new Moments(graph.Count, rule, infersMissed: index.Table.Model == TransactionModel.ListAppend);
            if (MomentOrder.Create(new MomentEdges(graph, moments), DeadlinesOf(moments), budget) is not { } order)
                return false;
            pairs.Sort();
            var solver = new PairSolver(order, moments, pairs, index, budget);
            if (solver.HasOrder())
                return true;
            UnsatisfiableCore = solver.Involved;
            return false;
        }
        catch (UndecidedException e)
        {
            throw new UndecidedException(
                e.Kind,
                $"{e.Message} The known version order shows no anomaly, but the order of {pairs.Count} pairs of writes "
                    + "was not observed, and not all orders were tried.");
        }
    }

    /// <summary>
    /// Builds a readable proof after <see cref="HasOrder"/> returned false. Returns null for prefix consistency or if
    /// none is found within the budget.
    /// </summary>
    public (OpenPairs Pairs, List<ChoiceStep> Steps)? FindProof()
    {
        if (rule == CommitRule.Prefix)
            return null;
        try
        {
            var within = budget.Half();
            var involved = pairs.Only(UnsatisfiableCore);
            var known = new ChoiceGraph(graph, DependencyMask.All, allowsAdjacentAnti: rule == CommitRule.Snapshot, within);
            var steps = new List<ChoiceStep>();
            return new ChoiceSearch(known, involved, index, within) { ProofSteps = steps }.HasOrder() ? null : (involved, steps);
        }
        catch (UndecidedException)
        {
            return null;
        }
    }

    /// <summary>
    /// Returns a deadline for each node of the ordering graph. A transaction's read and commit nodes are due at its
    /// completion; other nodes have no deadline.
    /// </summary>
    private int[] DeadlinesOf(Moments moments)
    {
        var due = new int[moments.NodeCount];
        Array.Fill(due, int.MaxValue);
        for (var transaction = 0; transaction < graph.Count; transaction++)
            due[moments.Read(transaction)] = due[moments.Commit(transaction)] = index.Table.Rows[transaction].End;
        return due;
    }
}
