using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Cli.Jobs.Series;

/// <summary>
/// Chooses the passing runs of a pull request that are compared with the base. The base may have fixed an accepted bug
/// without anyone recording it, and then the change has brought it back.
/// </summary>
internal static class AcceptedBugs
{
    private const int MinNewPlans = 3;

    /// <summary>
    /// Gives each accepted bug that no stored run of the base shows to the run that shows it best. Of the plans that
    /// the base has yet to run, only the quickest are taken, so that they all run at once.
    /// </summary>
    /// <param name="stored">Returns the base's stored runs of a plan.</param>
    /// <param name="others">The base's stored runs of other plans.</param>
    /// <returns>The bugs to compare for each chosen run, by its id, and the bugs that did not fit.</returns>
    public static (ILookup<string, string> Chosen, List<string> Left) Choose(
        IReadOnlyList<(string Id, CampaignOutcome Attempt)> passing,
        Func<CampaignOutcome, IReadOnlyCollection<RunSample>> stored,
        IEnumerable<RunSample> others,
        int jobs)
    {
        var shared = passing.SelectMany(run => stored(run.Attempt)).Concat(others)
            .SelectMany(run => run.Symptoms, (_, symptom) => symptom.Known)
            .ToImmutableHashSet(StringComparer.Ordinal);
        var plans = (
            from run in passing
            from cause in run.Attempt.Judgement!.Causes
            where cause.Known is not null && !shared.Contains(cause.Known)
            let isProvoked = run.Attempt.Policy.Provoked.Contains(cause.Known!)

            // Telling a rare race from a new bug takes many runs, so one stray finding is left to the nightly.
            where isProvoked || cause.Findings > 1 || !IsRace(run.Attempt, cause.Known!)
            orderby isProvoked descending, cause.Findings / run.Attempt.Entry.Seconds descending
            group run by cause.Known! into showing
            group showing.Key by showing.First() into bugs
            orderby bugs.Key.Attempt.Entry.Seconds
            select bugs).ToList();
        var left = plans.Where(bugs => stored(bugs.Key.Attempt).Count == 0).Skip(Math.Max(jobs, MinNewPlans)).ToList();
        var chosen = plans.Except(left).SelectMany(bugs => bugs, (bugs, bug) => (bugs.Key.Id, Bug: bug))
            .ToLookup(one => one.Id, one => one.Bug, StringComparer.Ordinal);
        return (chosen, [.. left.SelectMany(bugs => bugs, (_, bug) => IssueReference.Parse(bug).Id)]);
    }

    private static bool IsRace(CampaignOutcome run, string bug) => run.KnownIssues
        .Any(issue => IssueReference.Names(bug, issue) && (issue.Reproduction?.Runs ?? issue.Tries) > 1);
}
