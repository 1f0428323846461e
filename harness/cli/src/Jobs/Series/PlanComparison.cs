using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Records.Judging;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Cli.Jobs.Series;

/// <summary>The state of one plan's comparison between candidate and base.</summary>
/// <param name="First">The run whose folder receives the result.</param>
/// <param name="Requests">The candidate's runs, which are taken in rotation.</param>
/// <param name="Id">Its id in a campaign; empty outside one.</param>
internal sealed record PlanComparison(
    JudgedRun First, PairedRuns Runs, IReadOnlyList<RolloutRequest> Requests, OutcomePolicy Policy, string Id = "");
