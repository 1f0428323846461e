using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;

/// <summary>
/// What has failed a night or left it undecided. The next night repeats it first. Otherwise it could pass with other
/// plans, and make the regression a part of the last good build.
/// </summary>
/// <param name="Seed">The seed of the answers and the lives, if either has not passed.</param>
internal sealed record OpenRuns(ImmutableArray<CampaignRun> Runs, ulong? Seed = null)
{
    public static OpenRuns None { get; } = new([], Seed: null);

    /// <summary>The lives that have failed. The seed alone may not reach them again in time.</summary>
    public ImmutableArray<string> Lives { get; init; } = [];

    /// <summary>Keeps a run for each such cause, and what this night has not settled of earlier ones.</summary>
    public static OpenRuns Of(CampaignResult result)
    {
        var hasLaterFailure = result.Find<LastGoodResult>() is { LaterFailures.IsEmpty: false };
        var doubted = LastGoodResult.ListDoubts(result).Select(check => check.Name).ToHashSet(StringComparer.Ordinal);
        var own =
            from run in result.Final
            where run.HasViolations && (hasLaterFailure || run.Counted != Verdict.Valid || doubted.Contains(run.Run.Id))
            from cause in run.Outcome.NewCauses
            group (run, cause) by CauseSorting.Name(cause) into same
            select same.MaxBy(one => one.cause.Violations / one.run.Entry.Seconds).run.Run;
        var before = result.Carried;
        var settled = result.Final.Except(result.Undecided.Where(run => run.Sorted is null)).Select(run => run.Run.Id);
        var unsettled = before.Runs.Concat(result.Campaign.Runs.Where(run => run.IsOpen))
            .ExceptBy(settled, run => run.Id, StringComparer.Ordinal);
        var failed = new[] { result.Find<LivesResult>()?.Stored, result.Find<AnswersResult>() }
            .Select(stage => stage?.Twins).OfType<TwinReport>().Where(one => one.Verdict != Verdict.Valid).ToList();

        // A night that was killed has stored only its proven failures.
        var lives = failed.SelectMany(one => one.Differences.Select(proven => proven.Life).Concat(one.FailedLives));
        var open = new OpenRuns([.. own.UnionBy(unsettled, run => run.Id, StringComparer.Ordinal)]);
        return result.Verdict == Verdict.Valid ? open : open with
        {
            Seed = before.Seed ?? failed.FirstOrDefault()?.Seed,
            Lives = [.. lives.OfType<string>().Union(before.Lives, StringComparer.Ordinal)],
        };
    }

    public OpenRuns Add(OpenRuns more) =>
        new([.. Runs.UnionBy(more.Runs, run => run.Id).Select(run => run with { IsOpen = true })], Seed ?? more.Seed)
        {
            Lives = [.. Lives.Union(more.Lives, StringComparer.Ordinal)],
        };
}
