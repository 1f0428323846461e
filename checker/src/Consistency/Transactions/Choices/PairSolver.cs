using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;

/// <summary>
/// Searches for a valid version order by conflict-driven clause learning (Marques-Silva and Sakallah 1999). Each
/// <see cref="OpenPair"/> is a variable whose value adds edges between <see cref="Moments"/>, and each cycle is a
/// conflict. The worst case is exponential and ends at the budget.
/// </summary>
internal sealed class PairSolver(MomentOrder order, Moments moments, OpenPairs pairs, KeyIndex index, CheckBudget budget)
{
    private readonly PairChoices _choices = new(pairs.Count, budget);
    private readonly Clauses _clauses = new(budget);
    private readonly List<int> _cycle = [];
    private readonly Stack<int> _urgent = new();
    private int _next;

    /// <summary>
    /// The write pairs that occurred in any conflict. If the search fails, they form an unsatisfiable core.
    /// </summary>
    public SortedSet<int> Involved { get; } = [];

    /// <exception cref="UndecidedException">A limit was hit.</exception>
    public bool HasOrder() => ProbePairs() && SettleAll();

    /// <summary>
    /// Tries an order for each pair of writes on its own, to find forced orders before guessing. Finding one later
    /// would undo all guesses. Returns false on a contradiction.
    /// </summary>
    private bool ProbePairs()
    {
        for (var pair = 0; pair < pairs.Count; pair++)
        {
            if (_choices.IsChosen(pair))
                continue;
            _choices.BeginLevel();
            _choices.Choose(Literal.Of(pair, LikelyCommitsFirst(pair)), Clauses.None);
            var conflict = FindConflict();
            if (conflict is null)
            {
                order.RollBack(_choices.Backjump([Literal.Of(pair, LikelyCommitsFirst(pair))], order.Mark, ref _next));
                continue;
            }

            RecordConflict(conflict);
            Learn(conflict);
            var contradiction = FindConflict();
            if (contradiction is null)
                continue;
            RecordConflict(contradiction);
            return false;
        }

        return true;
    }

    private void RecordConflict(int[] conflict)
    {
        foreach (var literal in conflict)
            Involved.Add(Literal.PairOf(literal));
    }

    private bool SettleAll()
    {
        while (true)
        {
            if (FindConflict() is { } conflict)
            {
                RecordConflict(conflict);
                if (_choices.Level == 0)
                    return false;
                Learn(conflict);
            }
            else if (NextPair() is var pair and >= 0)
            {
                _choices.BeginLevel();
                _choices.Choose(Literal.Of(pair, LikelyCommitsFirst(pair)), Clauses.None);
            }
            else
            {
                return true;
            }
        }
    }

    /// <summary>
    /// Checks whether the pair's <c>Likely</c> write commits before the other write in the current topological order. A
    /// guess that agrees with that order is cheaper.
    /// </summary>
    private bool LikelyCommitsFirst(int pair) => order.IsBefore(moments.Commit(index.TransactionOf[pairs[pair].Likely]), moments.Commit(index.TransactionOf[pairs[pair].Other]));

    private int NextPair()
    {
        while (_urgent.TryPop(out var urgent))
        {
            if (!_choices.IsChosen(urgent))
                return urgent;
        }

        while (_next < pairs.Count && _choices.IsChosen(_next))
            _next++;
        return _next < pairs.Count ? _next : -1;
    }

    /// <summary>Propagates all pending assignments. Returns a conflict clause, or null.</summary>
    private int[]? FindConflict()
    {
        while (_choices.TryTakeNew(order.Mark, out var literal))
        {
            budget.CountSteps(1);
            if (!AddConditions(literal))
                return [Literal.Not(literal), .. _cycle.Distinct().Where(pair => pair != Literal.PairOf(literal)).Select(pair => Literal.Not(_choices.LiteralOf(pair)))];
            if (_clauses.Propagate(Literal.Not(literal), _choices) is { } conflict)
                return conflict;
        }

        return null;
    }

    /// <summary>
    /// Adds the write-write edge and anti-dependencies that a literal implies. Returns false if they close a cycle.
    /// </summary>
    private bool AddConditions(int literal)
    {
        var pair = Literal.PairOf(literal);
        var (earlier, later) = (pairs[pair].Earlier(Literal.IsLikely(literal)), pairs[pair].Later(Literal.IsLikely(literal)));
        var writer = index.TransactionOf[later];
        _cycle.Clear();
        var (from, to) = moments.Of(index.TransactionOf[earlier], writer, Graphs.DependencyKind.WriteWrite);
        if (!order.TryAdd(from, to, pair, _cycle))
            return false;
        foreach (var reader in pairs.ReadersOf(earlier))
        {
            if (reader != writer && !order.TryAdd(moments.Read(reader), moments.Commit(writer), pair, _cycle))
                return false;
        }

        return true;
    }

    /// <summary>Learns a clause from a conflict, backjumps, and asserts the clause's first literal.</summary>
    private void Learn(int[] conflict)
    {
        var learnt = _choices.AnalyzeConflict(conflict, _clauses);
        foreach (var literal in learnt)
            _urgent.Push(Literal.PairOf(literal));
        order.RollBack(_choices.Backjump(learnt, order.Mark, ref _next));
        _choices.Choose(learnt[0], _clauses.Add(learnt));
    }
}
