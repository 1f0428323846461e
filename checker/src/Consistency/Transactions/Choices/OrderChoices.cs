using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;

/// <summary>Asks whether the writes whose order is open can be put in one that a model allows.</summary>
/// <param name="index">The history.</param>
/// <param name="graph">The known dependencies.</param>
/// <param name="pairs">What they leave open.</param>
/// <param name="rule">What the model asks of commits.</param>
/// <param name="budget">What this may take.</param>
internal sealed class OrderChoices(KeyIndex index, DependencyGraph graph, OpenPairs pairs, CommitRule rule, CheckBudget budget)
{
    /// <summary>Where there is no order, the pairs that alone have none; empty where what is known is enough for that.</summary>
    public IReadOnlyCollection<int> Involved { get; private set; } = [];

    /// <exception cref="UndecidedException">A limit was hit.</exception>
    public bool HasOrder()
    {
        try
        {
            var moments = new Moments(graph.Count, rule, infersMissed: index.Table.Model == TransactionModel.ListAppend);
            if (MomentOrder.Create(new MomentEdges(graph, moments), DueOf(moments), budget) is not { } order)
                return false;
            pairs.Sort();
            var solver = new PairSolver(order, moments, pairs, index, budget);
            if (solver.HasOrder())
                return true;
            Involved = solver.Involved;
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

    /// <summary>The argument that there is no order, after <see cref="HasOrder"/> said so; null if it is too long to be found again.</summary>
    public (OpenPairs Pairs, List<ChoiceStep> Steps)? FindArgument()
    {
        if (rule == CommitRule.Prefix)
            return null;
        try
        {
            var within = budget.Half();
            var involved = pairs.Only(Involved);
            var known = new ChoiceGraph(graph, DependencyMask.All, allowsAdjacentAnti: rule == CommitRule.Snapshot, within);
            var steps = new List<ChoiceStep>();
            return new ChoiceSearch(known, involved, index, within) { Argument = steps }.HasOrder() ? null : (involved, steps);
        }
        catch (UndecidedException)
        {
            return null;
        }
    }

    /// <summary>A transaction is due when it is over; when others begin nobody waits for.</summary>
    private int[] DueOf(Moments moments)
    {
        var due = new int[moments.NodeCount];
        Array.Fill(due, int.MaxValue);
        for (var transaction = 0; transaction < graph.Count; transaction++)
            due[moments.Read(transaction)] = due[moments.Commit(transaction)] = index.Table.Rows[transaction].End;
        return due;
    }
}
