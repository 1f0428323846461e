using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>
/// Reports which evidence known issues explained, why similar issues did not match, and which are unconfirmed.
/// </summary>
internal static class KnownIssueSection
{
    public static IEnumerable<string> Lines(StoredRun run, RunVerdict verdict) =>
        Excused(verdict).Concat(NotExcused(run, verdict)).Concat(Unconfirmed(run, verdict));

    public static IEnumerable<string> Excused(RunVerdict verdict) => verdict.Issues
        .Where(issue => issue.Showed)
        .Select(issue => $"{issue.Id} excused {string.Join(", ", issue.Excused)}")
        .Concat(
            from cause in verdict.Causes
            where cause is { Known: not null, Explained: null }
            select $"{IssueReference.Parse(cause.Known!).Id} matched by its symptom alone, so it could hide a new bug")
        .Distinct(StringComparer.Ordinal)
        .Select(PrintableText.Of);

    public static IEnumerable<string> NotExcused(StoredRun run, RunVerdict verdict) =>
        from issue in KnownCauses.Expected(run.KnownIssues, run.Timeline)
        where !IsAllNamed(verdict) && !verdict.Resembled.Contains(issue.Id)
        let declined = verdict.Issues.Where(outcome => outcome.Id == issue.Id).SelectMany(outcome => outcome.Declined).ToList()
        let hint = SuggestSignature(issue, verdict)
        where declined.Count > 0 || IsResembled(issue, verdict) || hint is not null
        let isAvoided = issue.IsAvoidedBy(run.Plan) && !issue.Explanations.Any(explanation => explanation.EvenIfAvoided)
        let reason = declined.Count > 0 ? string.Join("; ", declined)
            : !IsResembled(issue, verdict) ? $"no cause has its signature; {hint}"
            : isAvoided ? "this run avoided it, so it should not have shown"
            : "a cause has its signature, but lacks its trigger or exceeds its bounds"
        select PrintableText.Of($"{issue.Id}: {reason}");

    /// <summary>Names the unconfirmed entries that have excused something, or would have.</summary>
    public static IEnumerable<string> Unconfirmed(StoredRun run, RunVerdict verdict)
    {
        var (bugs, standings) = (run.KnownIssues.RemoveAll(issue => !issue.IsBug), run.Confirmations.Standings);
        if (standings.IsEmpty)
            return bugs.IsEmpty ? [] : ["the list is unconfirmed, since this run stored no trials of its bugs"];
        return
            from issue in bugs
            let isWithheld = verdict.Resembled.Contains(issue.Id)
            where isWithheld || verdict.Causes.Any(cause => IssueReference.Names(cause.Known, issue))
            let reason = standings.ContainsKey(issue.Id) ? run.Confirmations[issue] : default(Standing?)
            where reason != Standing.Shown && !issue.IsReproducedBy(run.Plan.Scenario?.Name)
            select PrintableText.Of($"{issue.Id} is unconfirmed" + reason switch
            {
                null => ", since it was listed after this run",
                Standing.NoReproduction => ": without a reproduction here, it excuses only what is not grave",
                _ => $": it excuses nothing until elastickv-jepsen repro {issue.Id} shows it on this build",
            });
    }

    /// <summary>Returns the source locations listed by the known or regressed issues behind a cause.</summary>
    public static IEnumerable<string> FindSource(StoredRun run, Cause cause) => run.KnownIssues
        .UnionBy(KnownIssueFile.ShippedIssues, one => one.Id, StringComparer.Ordinal)
        .Where(issue => IssueReference.Names(cause.Known, issue))
        .Select(issue => issue.Source)
        .Concat(cause.Unfixed.Select(bug => bug.Source))
        .Where(places => !places.IsEmpty)
        .Select(places => string.Join(", ", places.Select(GoCheckout.Locate)));

    /// <summary>
    /// Checks whether the run has unaccepted failure causes and all are attributed to listed bugs. Hints about similar
    /// issues would then mislead.
    /// </summary>
    private static bool IsAllNamed(RunVerdict verdict) =>
        verdict.Causes.RemoveAll(cause => cause.Known is not null) is [_, ..] open
        && open.All(cause => !cause.Unfixed.IsEmpty);

    private static string? SuggestSignature(KnownIssue issue, RunVerdict verdict)
    {
        var open = verdict.Causes.Where(cause => cause.Known is null).Select(cause => cause.Signature ?? "");
        return issue.Signature.Where(signature => verdict.Causes.All(cause => cause.Signature != signature))
            .Select(signature => NameHint.Suggest(signature, open))
            .FirstOrDefault(hint => hint is not null);
    }

    private static bool IsResembled(KnownIssue issue, RunVerdict verdict) =>
        verdict.Causes.Any(cause => cause.Known is null && issue.Signature.Contains(cause.Signature ?? ""));
}
