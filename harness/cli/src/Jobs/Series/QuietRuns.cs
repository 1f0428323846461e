using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Jobs.Series;

/// <summary>
/// Silently executes a build's extra runs, without archiving them or updating <c>latest</c>. Keeps only the first run
/// of each distinct non-valid result.
/// </summary>
/// <param name="name">The name of their folders.</param>
internal sealed class QuietRuns(string name, ImmutableArray<Fault> faults)
{
    private readonly HashSet<string> _kept = new(StringComparer.Ordinal);

    /// <summary>The campaign's outcome policy; null outside a campaign.</summary>
    public OutcomePolicy? Policy { get; init; }

    /// <summary>Whether a run failed because its build is missing, does not start, or cannot run the plan.</summary>
    public static bool IsUnusableBuild(Exception failure) =>
        failure is ClusterException or NodeFlagsException or PlanException or DeadlineException;

    public async Task<RunSample> RunAsync(RolloutRequest request, CancellationToken end)
    {
        var launcher = new RunLauncher(faults);
        var judged = await launcher.RunAsync(request with { Name = name }, RunPurpose.Trial, end);
        var sample = RunSample.Of(judged, Policy ?? request.KnownIssues.Policy);
        if (sample.Verdict == Verdict.Valid || !_kept.Add(sample.ToString()))
        {
            RunStore.Discard(judged.Folder);
            return sample with { Folder = null };
        }

        await launcher.KeepAsync(request, judged, end);
        return sample;
    }
}
