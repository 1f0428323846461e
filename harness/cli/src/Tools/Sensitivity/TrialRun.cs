using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.Outcomes;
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
            var (decided, results) = request.KnownIssues.Accepts
                ? (request.KnownIssues.Of(verdict), OutcomePolicy.Remaining(verdict))
                : (verdict.Verdict, verdict.Results);
            var alarms = results.Where(one => (one.Verdict, decided) == (Verdict.Invalid, Verdict.Invalid));
            var outcome = new TrialOutcome(trial, decided, [.. alarms.Select(one => one.Checker)], lasted)
            {
                MissedPromises = PromiseSensitivity.FindMissed(trial.Row, request.Plan, verdict),
            };
            if (outcome.IsExpected && decided != Verdict.Unknown)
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
