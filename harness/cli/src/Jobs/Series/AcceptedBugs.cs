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
    /// <summary>Gives each accepted bug that no stored run of the base shows to the run that shows it best.</summary>
    /// <param name="stored">Returns the base's stored runs of a plan.</param>
    /// <param name="others">The base's stored runs of other plans.</param>
    /// <returns>The bugs to compare for each chosen run, by its id.</returns>
    public static ILookup<string, string> Choose(
        IReadOnlyList<(string Id, CampaignOutcome Attempt)> passing,
        Func<CampaignOutcome, IReadOnlyCollection<RunSample>> stored,
        IEnumerable<RunSample> others)
    {
        var shared = passing.SelectMany(run => stored(run.Attempt)).Concat(others)
            .SelectMany(run => run.Symptoms, (_, symptom) => symptom.Known)
            .ToImmutableHashSet(StringComparer.Ordinal);
        return (
            from run in passing
            from cause in run.Attempt.Judgement!.Causes
            where cause.Known is not null && !shared.Contains(cause.Known)
            let isProvoked = run.Attempt.Policy.Provoked.Contains(cause.Known!)

            // Telling a rare race from a new bug takes many runs, so one stray finding is left to the nightly.
            where isProvoked || cause.Findings > 1 || !IsRace(run.Attempt, cause.Known!)
            orderby isProvoked descending, cause.Findings / run.Attempt.Entry.Seconds descending
            group run by cause.Known! into showing
            select (showing.First().Id, Bug: showing.Key))
            .ToLookup(one => one.Id, one => one.Bug, StringComparer.Ordinal);
    }

    private static bool IsRace(CampaignOutcome run, string bug) => run.KnownIssues
        .Any(issue => IssueReference.Names(bug, issue) && (issue.Reproduction?.Runs ?? issue.Tries) > 1);
}
