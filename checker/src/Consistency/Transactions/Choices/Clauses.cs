using Elastickv.Jepsen.Checker.Consistency.Limits;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;

/// <summary>The solver's learned clauses, with unit propagation by two watched literals.</summary>
internal sealed class Clauses(CheckBudget budget)
{
    public const int None = -1;
    private const int BytesAClause = 80;
    private readonly List<int[]> _clauses = [];
    private readonly Dictionary<int, List<int>> _watchedBy = [];

    public int[] this[int clause] => _clauses[clause];

    public int Add(int[] clause)
    {
        budget.Reserve(BytesAClause + (sizeof(int) * (long)clause.Length));
        _clauses.Add(clause);
        for (var i = 0; i < Math.Min(2, clause.Length); i++)
            Watch(clause[i], _clauses.Count - 1);
        return _clauses.Count - 1;
    }

    /// <summary>
    /// Performs unit propagation after a literal became false. Returns a conflicting clause, or null.
    /// </summary>
    public int[]? Propagate(int isFalse, PairChoices choices)
    {
        if (!_watchedBy.TryGetValue(isFalse, out var watched))
            return null;
        for (var i = watched.Count - 1; i >= 0; i--)
        {
            var (number, clause) = (watched[i], _clauses[watched[i]]);
            if (clause.Length == 1)
                return clause;
            if (clause[0] == isFalse)
                (clause[0], clause[1]) = (clause[1], clause[0]);
            if (choices.IsTrue(clause[0]))
                continue;
            if (FindOther(clause, choices) is var other and > 0)
            {
                (clause[1], clause[other]) = (clause[other], clause[1]);
                watched.RemoveAt(i);
                Watch(clause[1], number);
            }
            else if (choices.IsFalse(clause[0]))
            {
                return clause;
            }
            else
            {
                choices.Choose(clause[0], number);
            }
        }

        return null;
    }

    private static int FindOther(int[] clause, PairChoices choices)
    {
        for (var i = 2; i < clause.Length; i++)
        {
            if (!choices.IsFalse(clause[i]))
                return i;
        }

        return 0;
    }

    private void Watch(int literal, int clause)
    {
        if (!_watchedBy.TryGetValue(literal, out var watched))
            _watchedBy.Add(literal, watched = []);
        watched.Add(clause);
    }
}
