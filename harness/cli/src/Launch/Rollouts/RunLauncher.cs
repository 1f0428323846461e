using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;
using Elastickv.Jepsen.Harness.Records.Judging;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>Executes a plan and checks the resulting run.</summary>
internal sealed class RunLauncher(ImmutableArray<Fault> faults)
{
    /// <summary>Runs in the foreground. After the first signal, the run still gets a verdict.</summary>
    public Task<JudgedRun> ShowAsync(RolloutRequest request, TextWriter output, Signals signals) =>
        new RolloutRun(RunPurpose.Single, faults, output, signals).RunAsync(request, created: _ => { });

    /// <summary>Runs without output.</summary>
    /// <param name="end">Cuts the run short. It is still checked, and is returned only if it has failed.</param>
    /// <param name="created">Called with the run's folder while it is empty.</param>
    public async Task<JudgedRun> RunAsync(
        RolloutRequest request, RunPurpose purpose, CancellationToken end, Action<RunFolder>? created = null)
    {
        end.ThrowIfCancellationRequested();
        using var signals = new Signals(end);
        RunFolder? folder = null;
        try
        {
            var judged = await new RolloutRun(purpose, faults, TextWriter.Null, signals).RunAsync(request, Remember);
            if (request.KnownIssues.Of(judged.Verdict) != Verdict.Invalid)
                end.ThrowIfCancellationRequested();

            // The caller of a trial may be looking for something else.
            foreach (var cause in purpose.IsKept ? [] : judged.Verdict.Causes.Where(IsUnlistedHarm))
                ActiveTrial.Current.See(
                    CauseIdentity.Of(cause).Appearance, cause.What, request.Subject.IsBase, folder!.Root);
            return judged;
        }
        catch (Exception) when (!purpose.IsKept && folder is not null && Directory.Exists(folder.Root))
        {
            RunStore.Discard(folder);
            throw;
        }
        catch (DeadlineException late)
        {
            late.Folder = folder?.Root;
            throw;
        }

        void Remember(RunFolder made)
        {
            folder = made;
            created?.Invoke(made);
        }
    }

    /// <summary>Compacts a retained trial run's files, if requested.</summary>
    public Task KeepAsync(RolloutRequest request, JudgedRun trial, CancellationToken end) => request.Compacts
        ? new RunEnding(trial.Folder, faults, request.KnownIssues, TextWriter.Null)
            .CompactAsync(trial.Verdict.Verdict == Verdict.Valid, end)
        : Task.CompletedTask;

    /// <summary>A node's stop is in the journal already, but the run's own trial has judged it.</summary>
    private static bool IsUnlistedHarm(Cause cause) => CauseSorting.IsNew(cause) && !UnfixedCauses.IsResembling(cause)
        && (CauseGravity.IsGrave(cause) || MechanismCatalogue.DisruptionOf(cause.Mechanism) == Disruption.Stop);
}
