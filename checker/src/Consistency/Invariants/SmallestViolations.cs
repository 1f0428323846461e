using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants;

/// <summary>Minimizes violations by removing the calls that are not needed to prove them.</summary>
/// <param name="kinds">The kinds to minimize: those that additional calls cannot explain away.</param>
/// <param name="needs">The information that the history provides.</param>
/// <param name="judge">Checks an excerpt of the history.</param>
/// <param name="budget">Minimization stops when its time runs out.</param>
internal sealed class SmallestViolations(CallTable table, IReadOnlyCollection<string> kinds, HistoryNeeds needs, Func<CallTable, CheckResult> judge, CheckBudget budget)
{
    public CheckResult Of(CheckResult result)
    {
        var named = result.Findings.SelectMany(finding => finding.Operations).ToHashSet();
        var calls = table.Where(call => named.Contains(call.Index)).DistinctBy(call => call.Index)
            .ToDictionary(call => call.Index);
        var smallest = result.Findings.Select(finding => Shrink(finding, calls)).DistinctBy(one => one.Message, StringComparer.Ordinal).ToList();
        var told = smallest.Where(one => !smallest.Exists(other => IsPart(other, one))).ToList();
        var first = told[0];
        var explanation = first == result.Findings[0] ? result.Explanation : ViolationExplanation.Of(first, [.. first.Operations.Select(operation => calls[operation])]);
        return result with { Findings = [.. told], Explanation = explanation };
    }

    /// <summary>
    /// Checks whether <c>part</c> has the same kind as <c>whole</c> and a proper subset of its calls.
    /// </summary>
    private static bool IsPart(Finding part, Finding whole) => string.Equals(part.Kind, whole.Kind, StringComparison.Ordinal)
        && !part.Operations.IsEmpty && part.Operations.Length < whole.Operations.Length && part.Operations.All(whole.Operations.Contains);

    /// <summary>Removes calls from a finding as long as the rest still show the same kind of violation.</summary>
    private Finding Shrink(Finding finding, Dictionary<long, Call> calls)
    {
        for (var left = kinds.Contains(finding.Kind) ? 0 : int.MaxValue; left < finding.Operations.Length && finding.Operations.Length > 1 && !budget.TimeIsUp;)
        {
            var rest = judge(CallExcerpt.Of(finding.Operations.RemoveAt(left).Select(operation => calls[operation]), needs));
            if (rest.Findings.FirstOrDefault(other => string.Equals(other.Kind, finding.Kind, StringComparison.Ordinal) && !other.Operations.IsEmpty) is { } smaller)
                (finding, left) = (smaller, 0);
            else
                left++;
        }

        return finding;
    }
}
