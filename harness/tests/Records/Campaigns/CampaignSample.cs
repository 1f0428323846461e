using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Tests.Plans;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns;

internal static class CampaignSample
{
    /// <summary>A run that takes so long by its plan.</summary>
    public static CampaignRun Run(string name, double seconds = 10, ulong seed = 1) =>
        new(
            name,
            "process",
            PlanSample.Of(
                PlanSample.Rollout(
                    RolloutAction.Bootstrap, new Trigger { At = TimeSpan.FromSeconds(seconds) })) with
            { Seed = seed },
            $"elastickv-jepsen scenario {name} --seed {seed}");

    public static CampaignRun Scenario(string name, double seconds = 5, ulong seed = 1)
    {
        var run = Run(name, seconds, seed);
        return run with { Plan = run.Plan with { Scenario = new(name, [], []) } };
    }

    public static RunVerdict Judgement(Verdict verdict, string message = "r7 went back", string mechanism = "stale-read") => new(
        [
            new CheckResult(
                "linearizable",
                verdict,
                verdict == Verdict.Valid
                    ? []
                    : [new Finding(verdict == Verdict.Unknown ? "few-reads" : mechanism, message)],
                ImmutableSortedDictionary<string, long>.Empty),
            new CheckResult("stats", Verdict.Valid, [], ImmutableSortedDictionary<string, long>.Empty),
        ])
    {
        Causes = verdict == Verdict.Invalid ? [new Cause(mechanism, "an older value was served after a newer one", new Finding(mechanism, message), 1)] : [],
    };

    public static CampaignOutcome Outcome(CampaignRun run, Verdict? verdict, string message = "r7 went back", double seconds = 20) => verdict is { } known
        ? new CampaignOutcome(run, new CampaignEntry(run.Id, seconds, $"store/{run.Name}", Error: null), Judgement(known, message))
        : new CampaignOutcome(run, new CampaignEntry(run.Id, seconds, Folder: null, message), Judgement: null);
}
