using Elastickv.Jepsen.Checker.Consistency.Explanations;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Explanations;

/// <summary>
/// Finds the calls whose results are essential to a proof. Other calls are made indeterminate rather than removed, so
/// the proof holds whatever they did.
/// </summary>
/// <param name="decide">Checks a partition. On an unknown verdict the call stays in the proof.</param>
/// <param name="isOver">Returns true to stop shrinking.</param>
/// <param name="budget">The budget of the fast procedures.</param>
internal sealed class NeededCalls(LinearizableModel model, Func<Partition, Verdict> decide, Func<bool> isOver, SearchBudget budget)
{
    /// <summary>
    /// The call limit for finding which writes produced the observed values. With more calls, that search is skipped.
    /// </summary>
    private const int MaxOrigins = 40;

    /// <summary>
    /// Returns the essential calls in invocation order, and the calls that wrote the values they observed.
    /// </summary>
    /// <param name="end">The completion position of the violating call, which is always kept.</param>
    public (List<int> Needed, List<int> Origins) Find(Partition core, int end)
    {
        var (culprit, others) = Split(core, end);
        var hinted = Hinted(core, others);
        var enough = hinted.Count < others.Count && IsInvalid(core, [.. hinted, culprit]) ? hinted : others;
        var (needed, origins) = Minimise(core, culprit, enough);

        // Retry, dropping reads first: a write's own completion may make a read of it redundant.
        var writesLast = needed.Concat(origins).Where(call => call != culprit && core.Calls[call].IsOk).OrderBy(call => !model.IsReadOnly(core.Full(call))).ToList();
        var (fewer, theirOrigins) = origins.Count == 0 ? (needed, origins) : Minimise(core, culprit, writesLast);
        return fewer.Count + theirOrigins.Count < needed.Count + origins.Count ? (fewer, theirOrigins) : (needed, origins);
    }

    private (List<int> Needed, List<int> Origins) Minimise(Partition core, int culprit, List<int> enough)
    {
        var needed = Minimiser.Minimise(enough, some => IsInvalid(core, [.. some, culprit]), isOver);
        needed.Add(culprit);
        needed.Sort();
        return (needed, Origins(core, needed));
    }

    /// <summary>Checks whether the calls that a polynomial-time check blames suffice to prove the violation.</summary>
    public bool IsHintEnough(Partition core, int end)
    {
        var (culprit, others) = Split(core, end);
        return IsInvalid(core, [.. Hinted(core, others), culprit]);
    }

    /// <summary>Separates the violating call from the other successful calls.</summary>
    private static (int Culprit, List<int> Others) Split(Partition core, int end)
    {
        var culprit = core.CallEndingAt(end);
        return (culprit, [.. Enumerable.Range(0, core.Count).Where(call => call != culprit && core.Calls[call].IsOk)]);
    }

    /// <summary>Keeps only the calls that a polynomial-time check blames for the violation.</summary>
    private List<int> Hinted(Partition core, List<int> calls)
    {
        var named = model.DecideFast(core, budget)?.Finding?.Operations ?? [];
        return calls.FindAll(call => named.Contains(core.Full(call).Index));
    }

    /// <summary>
    /// Returns a minimal set of writes that supply the values that the <c>needed</c> calls saw. With these writes
    /// added, making any needed call indeterminate removes the violation.
    /// </summary>
    private List<int> Origins(Partition core, List<int> needed)
    {
        var others = Enumerable.Range(0, core.Count).Except(needed).Where(call => !model.IsReadOnly(core.Full(call))).ToList();
        return others.Count > MaxOrigins || needed.Count > MaxOrigins
            ? []
            : Minimiser.Minimise(others, some => needed.TrueForAll(call => Decide(core, needed.FindAll(other => other != call), [.. some, call]) == Verdict.Valid), isOver);
    }

    private bool IsInvalid(Partition core, List<int> certain) =>
        Decide(core, certain, Enumerable.Range(0, core.Count)) == Verdict.Invalid;

    /// <summary>Returns the partition with every call outside <c>certain</c> made indeterminate.</summary>
    public Partition Only(Partition core, List<int> certain) => MakeIndeterminate(core, certain, Enumerable.Range(0, core.Count));

    private Verdict Decide(Partition core, List<int> certain, IEnumerable<int> forgotten) =>
        decide(MakeIndeterminate(core, certain, forgotten));

    private Partition MakeIndeterminate(Partition core, List<int> certain, IEnumerable<int> forgotten)
    {
        var known = certain.ToHashSet();
        var calls = known.Union(forgotten).Order().Select(call => known.Contains(call) ? core.Calls[call] : core.Calls[call].Unfinished()).ToArray();
        var part = core.With(calls);
        return core.With(calls.Where((call, i) => call.IsOk || !model.IsReadOnly(part.Full(i))).ToArray());
    }
}
