using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>
/// Downgrades a consistency violation to inconclusive if the log entries or stored rows of its key cannot be decoded.
/// They are needed to tell the violation from known bugs.
/// </summary>
internal static class UnreadKeys
{
    /// <param name="verdict">The verdict before known issues were applied.</param>
    /// <param name="remaining">The results after known issues were applied. Modified in place.</param>
    /// <param name="history">The history, for the keys of transactions.</param>
    /// <param name="isFinal">Whether no known issue matched, so that <c>verdict</c> must be updated too.</param>
    public static RunVerdict Apply(RunVerdict verdict, CheckResult[] remaining, History history, bool isFinal)
    {
        var formats = remaining.SelectMany(one => one.Findings).Where(one => one.HidesKey is not null).ToList();
        for (var place = 0; place < remaining.Length && formats.Count > 0; place++)
        {
            remaining[place] = Weaken(remaining[place], formats, history);
            if (isFinal)
                verdict = verdict with { Results = verdict.Results.SetItem(place, remaining[place]) };
        }

        return isFinal && formats.Count > 0 ? verdict with { Counts = FindingCounts.Of(remaining) } : verdict;
    }

    private static CheckResult Weaken(CheckResult result, List<Finding> formats, History history)
    {
        if (!result.Violations.Any(IsUnread))
            return result;
        var findings = result.Findings.Select(one => !IsUnread(one) ? one : new Finding(
            EvidenceKinds.FormatVersion,
            $"this may be a known bug, whose proof needs a format that the suite does not know: {one.Message}")
        {
            IsDoubt = true,
            Key = one.Key,
            Operations = one.Operations,
        }).ToList();

        // A finding without a key, an operation or a file only sums up the others.
        return findings.Exists(one => !one.IsDoubt && ((one.Key ?? one.File) is not null || !one.Operations.IsEmpty))
            ? result with { Findings = [.. findings] }
            : result with { Verdict = Verdict.Unknown, Findings = [.. findings.Where(one => one.IsDoubt)] };

        bool IsUnread(Finding one) => !one.IsDoubt && KindCatalogue.Of(one.Kind).CanBeQuarantined
            && FindKeys(one, history).Any(key => formats.Exists(format => format.HidesKey!(key)));
    }

    private static IEnumerable<string> FindKeys(Finding finding, History history) => finding.Key is { } key ? [key] : (
        from index in finding.Operations
        where index >= 0 && index < history.Count
        from step in history[(int)index].Value.Items ?? []
        from part in step.Items ?? []
        select part.Text).OfType<string>();
}
