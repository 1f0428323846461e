using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>Labels failure causes with listed bugs that do not excuse them.</summary>
internal static class UnfixedCauses
{
    private const string Unconfirmed = ", which is unconfirmed: ";

    /// <summary>
    /// Labels failures that are regressions of fixed bugs; they still count as new. Rechecks the run with the fixed
    /// bugs treated as known, because many bugs share a failure signature.
    /// </summary>
    /// <param name="verdict">The result without the entries of fixed bugs.</param>
    /// <param name="fixedBugs">Those entries.</param>
    /// <param name="checkWithAll">Checks the run with every entry.</param>
    public static RunVerdict LabelRegressions(
        RunVerdict verdict, ImmutableArray<KnownIssue> fixedBugs, Func<RunVerdict> checkWithAll) =>
        Label(verdict, fixedBugs, checkWithAll, (cause, bugs) => Name(cause, bugs, "is back"));

    /// <summary>Labels the new failures that unconfirmed entries would have excused.</summary>
    /// <param name="verdict">The result without those entries.</param>
    /// <param name="trusting">The result with them.</param>
    public static RunVerdict LabelResembling(
        RunVerdict verdict, ImmutableArray<KnownIssue> unconfirmed, RunVerdict trusting) => Label(
        verdict.Causes.All(CauseIdentity.IsCovered)
            ? verdict
            : verdict with { Resembled = [.. unconfirmed.Select(issue => issue.Id)] },
        unconfirmed,
        () => trusting,
        (cause, bugs) => string.Join(", ", bugs.Select(bug => bug.Id)) is not "" and var ids
            ? cause with { What = $"like {ids}{Unconfirmed}{cause.What}" }
            : cause);

    public static bool IsResembling(Cause cause) => cause.What.Contains(Unconfirmed, StringComparison.Ordinal);

    private static RunVerdict Label(
        RunVerdict verdict,
        ImmutableArray<KnownIssue> bugs,
        Func<RunVerdict> checkWithAll,
        Func<Cause, IEnumerable<KnownIssue>, Cause> label)
    {
        if (bugs.IsEmpty || verdict.Verdict != Verdict.Invalid || verdict.Causes.All(CauseIdentity.IsCovered))
            return verdict;
        var again = checkWithAll().Causes;
        var shown = (
            from issue in bugs
            from cause in again
            where IssueReference.Names(cause.Known, issue)
            select (Issue: issue, Cause: cause)).ToList();
        return verdict with { Causes = [.. verdict.Causes.Select(cause => label(cause, FindBugs(cause)))] };

        IEnumerable<KnownIssue> FindBugs(Cause cause)
        {
            var left = again.RemoveAll(other => CauseIdentity.IsCovered(other)
                || (other.Signature, other.First.Diagnosis) != (cause.Signature, cause.First.Diagnosis));
            if (CauseIdentity.IsCovered(cause) || left.Any(other => other.First.Message == cause.First.Message))
                return [];
            var related = shown.FindAll(one => one.Cause.Keys.Any(cause.Keys.Contains)) is [_, ..] onItsKeys
                ? onItsKeys
                : shown.FindAll(one => one.Cause.Signature == cause.Signature);
            return (related.Count == 0 && left.IsEmpty ? shown : related).Select(one => one.Issue).Distinct();
        }
    }

    /// <summary>Marks the bug that <c>repro</c> targets as not accepted, so that it fails the run.</summary>
    public static RunVerdict LabelReproTarget(RunVerdict verdict, KnownIssue sought) => verdict with
    {
        Causes =
        [
            .. verdict.Causes.Select(cause => IssueReference.Names(cause.Known, sought)
                ? Name(cause with { Known = null, Explained = null, NotAccepted = [] }, [sought], "is still there")
                : cause),
        ],
        Issues = verdict.Issues.RemoveAll(outcome => outcome.Id == sought.Id),
    };

    private static Cause Name(Cause cause, IEnumerable<KnownIssue> issues, string state) =>
        issues.Select(one => new UnfixedBug(one.Id, $"{one.Id} {state}", one.Source)).ToList() is [_, ..] bugs
            ? cause with
            {
                What = $"{string.Join(", ", bugs.Select(bug => bug.Title))}: {cause.What}",
                Unfixed = [.. bugs],
            }
            : cause;
}
