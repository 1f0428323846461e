using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Sensitivity;

/// <summary>Carries out one trial. What went as expected leaves nothing in the store: hundreds of disks would fill this one.</summary>
internal static class TrialRun
{
    public static async Task<TrialOutcome> RunAsync(Trial trial, RolloutRequest request, ImmutableArray<Fault> faults, Signals signals)
    {
        var start = TimeProvider.System.GetTimestamp();
        var (folder, verdict) = await RolloutRun.RunAsync(request, faults, TextWriter.Null, signals);
        var lasted = TimeProvider.System.GetElapsedTime(start);
        var alarms = verdict.Results.Where(result => result.Verdict == Verdict.Invalid).Select(result => result.Checker).ToImmutableArray();
        var outcome = new TrialOutcome(trial, verdict.Verdict, alarms, lasted)
        {
            MissedPromises = PromiseSensitivity.FindMissed(trial.Row, request.Plan, verdict),
        };
        if (outcome.IsExpected && verdict.Verdict != Verdict.Unknown)
            RunStore.Discard(folder);
        return outcome;
    }
}
