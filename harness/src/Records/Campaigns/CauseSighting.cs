using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>A run in which a failure cause occurred.</summary>
/// <param name="Run">A scenario's seed-independent name, or a random plan's run id.</param>
/// <param name="LeftOut">What the run did not test, and the known issues that it avoided.</param>
internal sealed record CauseSighting(string Run, ImmutableArray<string> LeftOut)
{
    public static CauseSighting Of(CampaignOutcome outcome) => new(
        outcome.Run.Plan.Scenario is null ? outcome.Run.Id : outcome.Run.Subject,
        [
            .. (outcome.Judgement?.NotTested ?? [])
                .Where(item => item.Reason != UntestedReason.NotApplicable)
                .Select(item => item.Name)
                .Union(outcome.Run.Plan.Settings.Avoid.Select(avoided => avoided.Issue), StringComparer.Ordinal),
        ]);

    /// <summary>
    /// Checks whether an outcome retests this run: the same plan, no additional exclusions, and no inconclusive
    /// checker.
    /// </summary>
    public bool IsRepeatedBy(CampaignOutcome outcome) =>
        (Run == outcome.Run.Id || Run == outcome.Run.Subject)
        && outcome.Judgement is { Results.IsDefaultOrEmpty: false } judgement
        && !outcome.Outcome.Undecided.Any(check =>
            judgement.Results.Any(result => result.Checker == check.Checker && result.Verdict == Verdict.Unknown))
        && Of(outcome).LeftOut.All(LeftOut.Contains);
}
