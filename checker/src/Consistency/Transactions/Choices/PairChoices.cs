using Elastickv.Jepsen.Checker.Consistency.Limits;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;

/// <summary>The solver's assignment trail: each write pair's current order, decision level and reason clause.</summary>
internal sealed class PairChoices
{
    private const int Open = -1;
    private readonly int[] _literals;
    private readonly int[] _levels;
    private readonly int[] _reasons;
    private readonly int[] _marks;
    private readonly List<int> _trail = [];
    private readonly List<int> _begins = [];
    private int _taken;

    public PairChoices(int count, CheckBudget budget)
    {
        budget.Reserve(4L * sizeof(int) * count);
        (_literals, _levels, _reasons, _marks) = (new int[count], new int[count], new int[count], new int[count]);
        Array.Fill(_literals, Open);
    }

    /// <summary>The current decision level, which is the number of active guesses.</summary>
    public int Level => _begins.Count;

    public bool IsChosen(int pair) => _literals[pair] != Open;

    public int LiteralOf(int pair) => _literals[pair];

    public bool IsTrue(int literal) => _literals[Literal.PairOf(literal)] == literal;

    public bool IsFalse(int literal) => _literals[Literal.PairOf(literal)] == Literal.Not(literal);

    public void BeginLevel() => _begins.Add(_trail.Count);

    public void Choose(int literal, int reason)
    {
        var pair = Literal.PairOf(literal);
        (_literals[pair], _levels[pair], _reasons[pair]) = (literal, Level, reason);
        _trail.Add(pair);
    }

    /// <summary>Takes the next assigned literal that has not been propagated.</summary>
    /// <param name="mark">The graph checkpoint before propagation, which <see cref="Backjump"/> returns.</param>
    public bool TryTakeNew(int mark, out int literal)
    {
        literal = Open;
        if (_taken == _trail.Count)
            return false;
        var pair = _trail[_taken++];
        _marks[pair] = mark;
        literal = _literals[pair];
        return true;
    }

    /// <summary>
    /// Derives the first-UIP clause from a conflict. The asserting literal comes first, then one from the backjump
    /// level.
    /// </summary>
    public int[] AnalyzeConflict(int[] conflict, Clauses clauses)
    {
        var (seen, learnt) = (new HashSet<int>(), new List<int> { Open });
        var (clause, at, here) = (conflict, _trail.Count, 0);
        int last;
        do
        {
            foreach (var literal in clause)
            {
                var pair = Literal.PairOf(literal);
                if (_levels[pair] == 0 || !IsFalse(literal) || !seen.Add(pair))
                    continue;
                if (_levels[pair] == Level)
                    here++;
                else
                    learnt.Add(literal);
            }

            while (!seen.Contains(_trail[--at]) || _levels[_trail[at]] != Level)
            {
            }

            last = _trail[at];
            clause = _reasons[last] == Clauses.None ? [] : clauses[_reasons[last]];
        }
        while (--here > 0);
        learnt[0] = Literal.Not(_literals[last]);
        var latest = learnt.Count > 1 ? learnt.IndexOf(learnt.Skip(1).MaxBy(literal => _levels[Literal.PairOf(literal)])) : 0;
        if (latest > 1)
            (learnt[1], learnt[latest]) = (learnt[latest], learnt[1]);
        return [.. learnt];
    }

    /// <summary>Backjumps to the decision level at which the learned clause becomes unit.</summary>
    /// <returns>The graph checkpoint to restore.</returns>
    public int Backjump(int[] learnt, int mark, ref int next)
    {
        var level = learnt.Length > 1 ? _levels[Literal.PairOf(learnt[1])] : 0;
        for (var at = _trail.Count - 1; at >= _begins[level]; at--)
        {
            var pair = _trail[at];
            if (at < _taken)
                mark = _marks[pair];
            _literals[pair] = Open;
            next = Math.Min(next, pair);
        }

        _trail.RemoveRange(_begins[level], _trail.Count - _begins[level]);
        _begins.RemoveRange(level, _begins.Count - level);
        _taken = Math.Min(_taken, _trail.Count);
        return mark;
    }
}
