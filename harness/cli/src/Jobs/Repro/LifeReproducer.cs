using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Harness.Clusters.Features;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Doctor;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Scheduling;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Scripts;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>Runs the lives of a bug on the clusters of one build.</summary>
/// <param name="announce">Says what is running, until its result is disposed.</param>
internal sealed class LifeReproducer(
    RunSubject build, PlanSettings settings, WorkQueue queue, Func<string, ITimer> announce)
{
    /// <summary>Returns null if the bug has no shortest life that can run.</summary>
    public async Task<ReproResult?> RunShortestAsync(KnownIssue issue, int? rounds, CancellationToken stop)
    {
        if (!issue.HasShortestLives || settings.Unencrypted)
            return null;
        using var heartbeat = announce(ShortestLives.Name);
        using var disks = TemporaryFolder.Create("lives");
        using var admission = await queue.EnterAsync(new(WorkKind.Life, MachineCheck.UsualNodes, Cores: 0.2), stop);
        await using var runner = CreateRunner(disks.Path);
        return await new ShortestLives(issue, runner).RunAsync(rounds, stop);
    }

    /// <summary>Returns null if no variant of these lives shows the bug.</summary>
    public async Task<ReproResult?> RunVariantsAsync(
        KnownIssue issue, IEnumerable<Life> lives, IReadOnlyList<KnownIssue> open, CancellationToken stop)
    {
        var search = new VariantSearch(issue, lives, open);
        if (search.Count == 0 || settings.Unencrypted)
            return null;
        using var heartbeat = announce($"{TextLayout.Count(search.Count, "variant")} of its lives");
        var failed = await RunOnLanesAsync(lanes => search.RunAsync(lanes, stop));
        return failed?.ToResult(Verdict.Invalid, "in a variant of its life, ");
    }

    public async Task<ReproResult> RunFeatureAsync(
        Feature feature, IReadOnlyList<KnownIssue> open, CancellationToken stop)
    {
        if (settings.Unencrypted)
            return new(Verdict.Unknown, "its lives need the encryption flags");
        var trial = new FeatureTrial(feature, open);
        using var heartbeat = announce($"its {trial.Count} lives");
        return await RunOnLanesAsync(lanes => trial.RunAsync(lanes, stop));
    }

    private async Task<T> RunOnLanesAsync<T>(Func<LifeLanes, Task<T>> run)
    {
        using var disks = TemporaryFolder.Create("lives");
        await using var lanes = new LifeLanes(queue, lane => new(null, CreateRunner($"{disks.Path}/{lane}")), builds: 1)
        {
            MaxLanes = LifeSession.FindMaxLanes(build),
        };
        return await run(lanes);
    }

    private LifeRunner CreateRunner(string folder)
    {
        var runner = LifeSession.CreateRunner(build, settings, folder);
        runner.KeepsEvidence = true;
        return runner;
    }
}
