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
/// Carries out the extra runs of one build without output. They are not archived and do not become <c>latest</c>. Only
/// a run that is not valid, and differs from all before it, stays in the store.
/// </summary>
/// <param name="name">The name of their folders.</param>
/// <param name="faults">Every fault that there is.</param>
internal sealed class QuietRuns(string name, ImmutableArray<Fault> faults)
{
    private readonly HashSet<string> _kept = new(StringComparer.Ordinal);

    /// <summary>The rules of their campaign; null outside one.</summary>
    public OutcomePolicy? Policy { get; init; }

    /// <summary>Whether a run failed because its build is missing, does not start, or cannot run the plan.</summary>
    public static bool IsUnusableBuild(Exception failure) =>
        failure is ClusterException or NodeFlagsException or PlanException;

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
