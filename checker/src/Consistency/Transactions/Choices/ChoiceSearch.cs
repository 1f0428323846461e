using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;

/// <summary>
/// Searches for a version order without forbidden cycles, recording its reasoning as a proof. Each
/// <see cref="OpenPair"/> is forced if one order closes a cycle, and is otherwise guessed, with backjumping. The worst
/// case is exponential and ends at the budget.
/// </summary>
internal sealed class ChoiceSearch(ChoiceGraph graph, OpenPairs pairs, KeyIndex index, CheckBudget budget)
{
    /// <summary>
    /// The number of unordered write pairs above which deduction may stop early. It stops when a pass orders fewer than
    /// one pair in <c>WorthwhileShare</c>.
    /// </summary>
    private const int FewPairs = 1000;

    private const int WorthwhileShare = 20;

    private readonly Choice?[] _choices = NewChoices(pairs.Count, budget);
    private readonly List<int> _trail = [];

    public List<ChoiceStep>? ProofSteps { get; init; }

    private ChoiceStep? Failure { get; set; }

    /// <exception cref="UndecidedException">A limit was hit.</exception>
    public bool HasOrder()
    {
        if (AssignForcedPairs() && AssignRemainingPairs())
            return true;
        ProofSteps?.Add(Failure!);
        return false;
    }

    /// <summary>
    /// Repeatedly fixes the pairs with only one possible order, until progress slows. Returns false on a contradiction.
    /// </summary>
    private bool AssignForcedPairs()
    {
        while (true)
        {
            var (settled, open) = (_trail.Count, pairs.Count - _trail.Count);
            for (var pair = 0; pair < pairs.Count; pair++)
            {
                if (_choices[pair] is null && !Deduce(pair, isSure: true))
                    return false;
            }

            if (_trail.Count == settled || (open > FewPairs && (_trail.Count - settled) * WorthwhileShare < open))
                return true;
        }
    }

    private bool AssignRemainingPairs()
    {
        for (var pair = 0; pair < pairs.Count; pair++)
        {
            while (_choices[pair] is null && !Deduce(pair, isSure: false))
            {
                if (!JumpBack(ref pair))
                    return false;
            }
        }

        return true;
    }

    /// <summary>
    /// Fixes a pair's order if it is forced, and otherwise guesses it unless <c>isSure</c> is set. Returns false if
    /// both orders close a cycle.
    /// </summary>
    private bool Deduce(int pair, bool isSure)
    {
        var likely = FindCycle(pair, isLikely: true);
        var other = FindCycle(pair, isLikely: false);
        if (likely is not null && other is not null)
        {
            Failure = new ChoiceStep(pair, IsLikely: true, ChoiceStepKind.Impossible, [likely, other]);
            return false;
        }

        if (likely is not null || other is not null)
        {
            var cycle = likely ?? other!;
            ProofSteps?.Add(new ChoiceStep(pair, likely is null, ChoiceStepKind.Deduced, [cycle]));
            Settle(pair, likely is null, DecisionsOf(cycle, pair));
        }
        else if (!isSure)
        {
            ProofSteps?.Add(new ChoiceStep(pair, IsLikely: true, ChoiceStepKind.Supposed, []));
            Settle(pair, isLikely: true, [pair]);
        }

        return true;
    }

    /// <summary>
    /// Backjumps to the latest guess that the conflict depends on and reverses it. Returns false if there is none.
    /// </summary>
    private bool JumpBack(ref int pair)
    {
        var failure = Failure!;
        var decisions = failure.Cycles.SelectMany(cycle => DecisionsOf(cycle, failure.Pair)).ToHashSet();
        if (decisions.Count == 0)
            return false;
        var last = _trail.FindLastIndex(decisions.Contains);
        var turned = _trail[last];
        var isLikely = _choices[turned]!.IsLikely;
        graph.CutBack(_choices[turned]!.Mark);
        foreach (var undone in _trail[last..])
            _choices[undone] = null;
        _trail.RemoveRange(last, _trail.Count - last);
        decisions.Remove(turned);
        ProofSteps?.Add(new ChoiceStep(turned, !isLikely, ChoiceStepKind.Concluded, failure.Cycles) { Conflict = failure.Pair });
        Settle(turned, !isLikely, [.. decisions]);
        pair = turned;
        return true;
    }

    private void Settle(int pair, bool isLikely, int[] decisions)
    {
        budget.CountSteps(1);
        _choices[pair] = new Choice(isLikely, graph.Mark, decisions);
        _trail.Add(pair);
        foreach (var edge in EdgesOf(pair, isLikely))
        {
            if (graph.TryAdd(edge) is not null)
                throw new InvalidOperationException("an order that was possible closes a cycle");
        }
    }

    private List<ChoiceEdge>? FindCycle(int pair, bool isLikely)
    {
        var mark = graph.Mark;
        List<ChoiceEdge>? cycle = null;
        foreach (var edge in EdgesOf(pair, isLikely))
        {
            cycle = graph.TryAdd(edge);
            if (cycle is not null)
                break;
        }

        graph.CutBack(mark);
        return cycle;
    }

    /// <summary>
    /// Returns the edges that a pair's order implies: write-write between the writers, and anti-dependencies from the
    /// earlier write's readers.
    /// </summary>
    private IEnumerable<ChoiceEdge> EdgesOf(int pair, bool isLikely)
    {
        var (earlier, later) = (pairs[pair].Earlier(isLikely), pairs[pair].Later(isLikely));
        var writer = index.TransactionOf[later];
        yield return new ChoiceEdge(index.TransactionOf[earlier], writer, new Dependency(DependencyKind.WriteWrite, OrderLevel.Data), pair);
        foreach (var reader in pairs.ReadersOf(earlier))
        {
            if (reader != writer)
                yield return new ChoiceEdge(reader, writer, new Dependency(DependencyKind.ReadWrite, OrderLevel.Data), pair);
        }
    }

    /// <summary>Returns the guesses that a cycle depends on, other than the order of <c>pair</c>.</summary>
    private int[] DecisionsOf(List<ChoiceEdge> cycle, int pair) =>
        [.. cycle.Where(edge => edge.Pair != ChoiceEdge.Known && edge.Pair != pair).SelectMany(edge => _choices[edge.Pair]!.Decisions).Distinct()];

    private static Choice?[] NewChoices(int count, CheckBudget budget)
    {
        budget.Reserve((long)count * IntPtr.Size);
        return new Choice?[count];
    }

    /// <param name="IsLikely">Whether the likely write comes first.</param>
    /// <param name="Mark">How many edges there were before.</param>
    /// <param name="Decisions">The guessed pairs that this choice depends on.</param>
    private sealed record Choice(bool IsLikely, int Mark, int[] Decisions);
}
