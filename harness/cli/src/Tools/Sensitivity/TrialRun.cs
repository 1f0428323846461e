using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Tools.Sensitivity;

/// <summary>
/// Runs one sensitivity trial. Runs with the expected, conclusive result are deleted to save disk space.
/// </summary>
internal static class TrialRun
{
    /// <returns>Null if canceled.</returns>
    public static async Task<TrialOutcome?> RunAsync(
        Trial trial, RolloutRequest request, RunLauncher launcher, CancellationToken stop)
    {
        var start = TimeProvider.System.GetTimestamp();
        try
        {
            var run = await launcher.RunAsync(request, RunPurpose.Trial, stop);
            var (verdict, lasted) = (run.Verdict, TimeProvider.System.GetElapsedTime(start));
            var alarms = verdict.Results.Where(one => one.Verdict == Verdict.Invalid).Select(one => one.Checker);
            var outcome = new TrialOutcome(trial, verdict.Verdict, [.. alarms], lasted)
            {
                MissedPromises = PromiseSensitivity.FindMissed(trial.Row, request.Plan, verdict),
            };
            if (outcome.IsExpected && verdict.Verdict != Verdict.Unknown)
                RunStore.Discard(run.Folder);
            else
                await launcher.KeepAsync(request, run, stop);
            return outcome;
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            return null;
        }
    }
}
