using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>Decides which listed bugs are tried before a run, and in which order.</summary>
internal static class TrialOrder
{
    /// <summary>Checks whether one bug, once it has shown, makes plans avoid all that another would.</summary>
    public static bool StandsFor(KnownIssue shown, KnownIssue other) =>
        shown.Id == other.Id || shown.Avoid?.Includes(other.Avoid) == true;

    /// <summary>
    /// Groups the untried bugs. Groups are tried side by side, the slowest first. The bugs of one are tried in turn,
    /// since an earlier one may stand for a later one.
    /// </summary>
    public static List<List<KnownIssue>> Arrange(
        ImmutableArray<KnownIssue> chosen, Confirmations known, ReproFiles files)
    {
        var untried = (
            from issue in chosen
            where known[issue] == Standing.Untried && !chosen.Any(one => known.Confirms(one) && StandsFor(one, issue))
            orderby chosen.Count(other => StandsFor(issue, other)) descending,
                files.FindRequests(issue)?.Rounds ?? int.MaxValue
            select issue).ToList();
        return
        [
            .. from issue in untried
               group issue by untried.First(one => StandsFor(one, issue)).Id into same
               orderby Rank(same.First()) descending
               select same.ToList(),
        ];

        // A life with voters waits for an election, a hold and often a time-out.
        (bool IsScenario, bool HasVoters, int Rounds) Rank(KnownIssue issue) => (
            !BugTrials.IsQuick(issue),
            files.ListLives(issue).Any(life => life.HasVoters),
            files.FindRequests(issue) is { IsAdmin: true } file ? file.Rounds : 0);
    }
}
