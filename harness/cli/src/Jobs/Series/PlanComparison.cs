using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Records.Judging;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Cli.Jobs.Series;

/// <summary>A plan that is compared with the base.</summary>
/// <param name="First">The run that gets the result.</param>
/// <param name="Runs">Its runs so far.</param>
/// <param name="Requests">The candidate's runs, which are taken in rotation.</param>
/// <param name="Policy">The rules for each run.</param>
/// <param name="Id">Its id in a campaign; empty outside one.</param>
internal sealed record PlanComparison(
    JudgedRun First, PairedRuns Runs, IReadOnlyList<RolloutRequest> Requests, OutcomePolicy Policy, string Id = "");
