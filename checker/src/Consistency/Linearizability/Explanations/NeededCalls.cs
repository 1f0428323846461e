using Elastickv.Jepsen.Checker.Consistency.Explanations;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Explanations;

/// <summary>
/// Finds the calls of a proof without which it is none. A call is left out by forgetting how it ended: it may have taken effect at any time after
/// it began, or never, and nobody knows what it saw. What proves a history wrong under these terms proves it whatever the others did.
/// </summary>
/// <param name="model">What the calls are to keep to.</param>
/// <param name="decide">Judges some calls. Without an answer a call stays in the proof, which is then larger than it need be.</param>
/// <param name="isOver">Whether there will be no more answers.</param>
/// <param name="budget">For the quick procedures.</param>
internal sealed class NeededCalls(LinearizableModel model, Func<Partition, Verdict> decide, Func<bool> isOver, SearchBudget budget)
{
    /// <summary>With more calls that may have brought what was seen, it is not asked which of them are worth showing.</summary>
    private const int MostOrigins = 40;

    /// <summary>The calls that are needed, in their order, and those that brought what they saw.</summary>
    /// <param name="core">Calls that cannot be put in order.</param>
    /// <param name="end">Where the call ends with which that shows: it is needed.</param>
    public (List<int> Needed, List<int> Origins) Find(Partition core, int end)
    {
        var (culprit, others) = Split(core, end);
        var hinted = Hinted(core, others);
        var enough = hinted.Count < others.Count && IsInvalid(core, [.. hinted, culprit]) ? hinted : others;
        var (needed, origins) = Minimise(core, culprit, enough);

        // What a write shows by its own end needs no read that shows it.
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

    /// <summary>Whether the calls that a quick procedure names prove it.</summary>
    public bool IsHintEnough(Partition core, int end)
    {
        var (culprit, others) = Split(core, end);
        return IsInvalid(core, [.. Hinted(core, others), culprit]);
    }

    /// <summary>The call with which it shows, and the others that ended.</summary>
    private static (int Culprit, List<int> Others) Split(Partition core, int end)
    {
        var culprit = core.CallEndingAt(end);
        return (culprit, [.. Enumerable.Range(0, core.Count).Where(call => call != culprit && core.Calls[call].IsOk)]);
    }

    /// <summary>Those of the calls that a quick procedure names.</summary>
    private List<int> Hinted(Partition core, List<int> calls)
    {
        var named = model.DecideFast(core, budget)?.Finding?.Operations ?? [];
        return calls.FindAll(call => named.Contains(core.Full(call).Index));
    }

    /// <summary>The fewest other calls with which the needed ones are wrong only together.</summary>
    private List<int> Origins(Partition core, List<int> needed)
    {
        var others = Enumerable.Range(0, core.Count).Except(needed).Where(call => !model.IsReadOnly(core.Full(call))).ToList();
        return others.Count > MostOrigins || needed.Count > MostOrigins
            ? []
            : Minimiser.Minimise(others, some => needed.TrueForAll(call => Decide(core, needed.FindAll(other => other != call), [.. some, call]) == Verdict.Valid), isOver);
    }

    private bool IsInvalid(Partition core, List<int> certain) =>
        Decide(core, certain, Enumerable.Range(0, core.Count)) == Verdict.Invalid;

    /// <summary>All calls, where it is forgotten how the others ended.</summary>
    public Partition Only(Partition core, List<int> certain) => Forget(core, certain, Enumerable.Range(0, core.Count));

    private Verdict Decide(Partition core, List<int> certain, IEnumerable<int> forgotten) =>
        decide(Forget(core, certain, forgotten));

    private Partition Forget(Partition core, List<int> certain, IEnumerable<int> forgotten)
    {
        var known = certain.ToHashSet();
        var calls = known.Union(forgotten).Order().Select(call => known.Contains(call) ? core.Calls[call] : core.Calls[call].Unfinished()).ToArray();
        var part = core.With(calls);
        return core.With(calls.Where((call, i) => call.IsOk || !model.IsReadOnly(part.Full(i))).ToArray());
    }
}
