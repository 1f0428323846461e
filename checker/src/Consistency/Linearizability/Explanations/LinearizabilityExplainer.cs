using Elastickv.Jepsen.Checker.Consistency.Explanations;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Explanations;

/// <summary>
/// Explains why a key is not linearizable by finding the longest linearizable prefix, the operation that breaks it, and
/// a small set of operations that prove it. If the budget runs out, the proof is not minimal.
/// </summary>
internal sealed class LinearizabilityExplainer(LinearizableModel model, SearchBudget budget)
{
    /// <summary>
    /// The timeout of each linearizability check made while shrinking a proof. Shrinking stops after
    /// <c>MostUnanswered</c> inconclusive checks, since further checks would be as hard.
    /// </summary>
    private static readonly TimeSpan SubcheckTimeout = TimeSpan.FromMilliseconds(300);
    private const int MostUnanswered = 2;
    private int _unanswered;

    /// <param name="partition">A key that is not linearizable.</param>
    public Proof Prove(Partition partition)
    {
        var prefixes = new PrefixFinder(Decide, model.IsReadOnly);
        var (end, isFirst) = prefixes.FindEnd(partition, EndOf(partition, model.DecideFast(partition, budget)?.Finding));
        var finder = new CoreFinder(part => IsInvalidWith(part, end), model.IsReadOnly, IsOver);
        var calls = new NeededCalls(model, Decide, IsOver, budget);
        var cut = prefixes.Cut(partition, end);
        var core = model.HasKeysInValues ? cut : finder.WithoutValues(cut);
        if (!calls.IsHintEnough(core, end))
            core = finder.WithoutReads(core, end);
        var (needed, origins) = calls.Find(core, end);
        var found = model.DecideFast(calls.Only(core, needed), budget)?.Finding;
        var pattern = InvolvesOnly(core, needed, found) ? found : null;

        // If the proof is too long to show, keep only the calls that the fast procedure's finding names.
        var isAbridged = needed.Count > ShownCalls.MaxCalls && pattern is not null;
        if (isAbridged)
            (needed, origins) = (needed.FindAll(call => core.Calls[call].End == end || pattern!.Operations.Contains(core.Full(call).Index)), new List<int>());
        var shown = core.With(needed.Concat(origins).Order().Select(call => core.Calls[call]).ToArray());
        var culprit = shown.CallEndingAt(end);
        var names = new CallNames(shown);
        var before = shown.With(shown.Calls.ToArray().Where((_, call) => call != culprit).ToArray());
        return new Proof
        {
            Whole = partition,
            Core = shown,
            Needed = [.. needed.Select(call => core.Calls[call].Id)],
            Culprit = culprit,
            CompletedBefore = CountCompleted(partition, end),
            Completed = CountCompleted(partition, int.MaxValue),
            IsFirst = isFirst,
            Order = model.FindOrder(before, budget),
            Before = before,
            Names = names,
            Pattern = pattern,
            Kind = found?.Kind ?? HistoryKinds.NotLinearizable,
            Reasons = (isAbridged ? null : FindReasons(shown, names, partition))
                ??
                [
                    pattern is null
                        ? NoOrder(shown, culprit, names)
                        : new Reason(
                            Sentence(pattern.Message.Replace($"{shown.Name}: ", "", StringComparison.Ordinal))),
                ],
        };
    }

    private static bool InvolvesOnly(Partition core, List<int> calls, Finding? finding)
    {
        var indices = calls.Select(call => core.Full(call).Index).ToHashSet();
        return finding?.Operations.All(indices.Contains) ?? false;
    }

    private IReadOnlyList<Reason>? FindReasons(Partition shown, CallNames names, Partition whole) =>
        !model.HasKeysInValues && new RegisterReasons(shown, whole, names, model.Initial).Find() is { Count: > 0 } reasons ? reasons : null;

    private Reason NoOrder(Partition shown, int culprit, CallNames names)
    {
        if (shown.Count == 1)
            return new Reason(
                $"{names.Of(culprit)} cannot have returned this result, whichever other operations took effect before "
                    + "it completed.");
        var wasTried = !budget.TimeIsUp && model.BySearch().Decide(shown, budget).Verdict == Verdict.Invalid;
        return new Reason(wasTried
            ? FormattableString.Invariant($"All orders of these {shown.Count} operations were tried; none linearizes {names.Of(culprit)} before it completed.")
            : FormattableString.Invariant($"These {shown.Count} operations have no valid order."));
    }

    private bool IsOver() => budget.TimeIsUp || _unanswered == MostUnanswered;

    private Verdict Decide(Partition partition)
    {
        if (IsOver())
            return Verdict.Unknown;
        var verdict = model.Decide(partition, budget.ShortenTo(SubcheckTimeout)).Verdict;
        _unanswered += verdict == Verdict.Unknown ? 1 : 0;
        return verdict;
    }

    /// <summary>
    /// Checks that a partition is non-linearizable and still contains the call blamed for the violation, which
    /// completes at <c>end</c>. Both are tested because an earlier violation may have gone undetected.
    /// </summary>
    private bool IsInvalidWith(Partition partition, int end) => partition.CallEndingAt(end) >= 0 && Decide(partition) == Verdict.Invalid;

    private static string Sentence(string text) => char.ToUpperInvariant(text[0]) + text[1..];

    /// <summary>Returns the latest completion position among a finding's calls, or -1.</summary>
    private static int EndOf(Partition partition, Finding? finding)
    {
        var end = -1;
        for (var call = 0; finding is not null && call < partition.Count; call++)
        {
            if (partition.Calls[call].IsOk && partition.Calls[call].End > end && finding.Operations.Contains(partition.Full(call).Index))
                end = partition.Calls[call].End;
        }

        return end;
    }

    private static int CountCompleted(Partition partition, int position)
    {
        var count = 0;
        foreach (ref readonly var call in partition.Calls)
            count += call.End < position ? 1 : 0;
        return count;
    }
}
