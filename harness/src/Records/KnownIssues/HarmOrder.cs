using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>Sorts bugs by severity and provides the severity labels for reports.</summary>
internal static class HarmOrder
{
    /// <summary>Sorts issues worst first, keeping those with the same root cause together.</summary>
    public static List<KnownIssue> Sort(IEnumerable<KnownIssue> issues) =>
        [.. GroupByRoot(issues).SelectMany(same => same)];

    /// <summary>Orders issues by severity, then ease of triggering, then number of broken guarantees.</summary>
    public static IEnumerable<KnownIssue> Rank(IEnumerable<KnownIssue> issues) =>
        issues.OrderBy(issue => (issue.MainHarm, issue.Needs ?? IssueNeeds.Fault, -issue.Breaks.Length));

    public static IEnumerable<IEnumerable<KnownIssue>> GroupByRoot(IEnumerable<KnownIssue> issues) =>
        Rank(issues).GroupBy(issue => (issue.Root, issue.Root is null ? issue.Id : null));

    /// <summary>Returns the severity of a cause's known issue, or else of its worst finding.</summary>
    public static Harm HarmOf(Cause cause, IEnumerable<KnownIssue> issues) =>
        FindIssue(cause, issues)?.MainHarm ?? cause.Consequences.Append(cause.Mechanism).Min(MechanismCatalogue.HarmOf);

    public static ImmutableArray<Cause> Sort(IEnumerable<Cause> causes, IEnumerable<KnownIssue> issues) =>
        [.. SortCauses(causes, cause => cause, issues)];

    /// <summary>Sorts items by their cause's known issue. Causes without one come first, by severity.</summary>
    public static IEnumerable<T> SortCauses<T>(
        IEnumerable<T> items, Func<T, Cause> causeOf, IEnumerable<KnownIssue> issues)
    {
        var found = items.Select(item => (Item: item, Issue: FindIssue(causeOf(item), issues))).ToList();
        var ids = found.Select(one => one.Issue?.Id).OfType<string>().ToHashSet(StringComparer.Ordinal);
        var order = ids.Count == 0 ? [] : Sort(issues.Concat(KnownIssueFile.ShippedIssues)
            .Where(issue => ids.Contains(issue.Id))
            .DistinctBy(issue => issue.Id, StringComparer.Ordinal));
        return
            from one in found
            let cause = causeOf(one.Item)
            orderby order.FindIndex(issue => issue.Id == one.Issue?.Id), cause.First.IsDoubt, HarmOf(cause, issues)
            select one.Item;
    }

    public static string Describe(Harm harm) => harm switch
    {
        Harm.LosesData => "loses data",
        Harm.ExposesData => "exposes data",
        Harm.StopsNodes => "stops nodes",
        Harm.Inconsistent => "inconsistent",
        Harm.WrongAnswer => "wrong answer",
        _ => "minor",
    };

    public static string DescribeHarms(KnownIssue issue) =>
        string.Join(", ", issue.AllHarms.Select(harm => Describe(harm)));

    public static string? Describe(IssueNeeds? needs) => needs switch
    {
        IssueNeeds.Requests => "ordinary requests",
        IssueNeeds.Fault => "a fault",
        IssueNeeds.Operator => "an operator's mistake",
        IssueNeeds.Setting => "a setting",
        _ => null,
    };

    private static KnownIssue? FindIssue(Cause cause, IEnumerable<KnownIssue> issues) =>
        cause is { Known: { } known, NotAccepted.IsEmpty: true }
            ? issues.Concat(KnownIssueFile.ShippedIssues).FirstOrDefault(issue =>
                known.StartsWith(issue.Id, StringComparison.Ordinal) && IssueReference.Names(known, issue))
            : null;
}
