using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Features;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Doctor;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Harness.Runs;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Lives.Review;
using Elastickv.Jepsen.Workloads.Requests.Admin;
using Elastickv.Jepsen.Workloads.Scripts;
using Elastickv.Jepsen.Workloads.Twins;

namespace Elastickv.Jepsen.Cli.Jobs.Twins;

/// <summary>Sets up clusters for lives: sequences of admin calls, restarts and damage.</summary>
internal static class LifeSession
{
    private const int MaxLanes = 8;

    /// <summary>A window keeps a core busy for about a twentieth of its time.</summary>
    private const int WindowsPerCore = 18, MaxWindows = 72;

    /// <summary>
    /// The maximum number of parallel test workers with Docker. Each needs six networks, and an Engine has about 30.
    /// </summary>
    private const int MaxContainerLanes = 3;

    /// <param name="client">A client that already knows the build's gRPC methods.</param>
    public static LifeRunner CreateRunner(
        RunSubject build, PlanSettings settings, string folder, ReflectiveClient? client = null) =>
        new((nodes, tuning, place, stop) =>
            PlainCluster.CreateAsync(build, nodes, tuning, settings.Defect, place, stop))
        {
            Build = build.Node,
            Tuning = settings.Tuning,
            Folder = folder,
            TracedPoints = build.TracedPoints,
            Client = client ?? new(),
        };

    /// <summary>
    /// Whether other clusters may start while the lives run. That needs their overtime, or they would cover less, and
    /// processes, because lives keep a Docker Engine busy.
    /// </summary>
    public static bool LeavesRoom(TwinRequest request) =>
        request.HasMinimum && request.Node.Driver != RunSubject.DockerDriver;

    public static async Task<TwinReport> RunAsync(
        TwinRequest request, string folder, StoredAnswers? stored, Action<string> print, CancellationToken stop)
    {
        var empty = request.BeginReport();
        if (request.Settings.Unencrypted)
            return empty with { NotCompared = [$"{LifeChange.Protocol}: they need the encryption flags"] };
        using var disks = TemporaryFolder.Create("lives");

        var survey = request.Features ?? await SurveyAsync(request, $"{disks.Path}/probe", stop);
        var features = new FeatureLives(survey with { Expected = survey.Expected.RemoveAll(IsOutOfReach) });
        var count = CountLanes(request, print);
        var lanes = Enumerable.Range(1, Math.Max(count, CountWindowLanes(request, stored))).Select(lane => new LifeLane(
            request.Base is null ? null : CreateRunner(request.Base, request.BaselineSettings, $"{disks.Path}/a{lane}"),
            CreateRunner(request.Node, request.Settings, $"{disks.Path}/b{lane}"),
            stored)).ToList();
        var open = request.Known.Where(issue => issue.IsExpectedOf(request.Node));
        var bugs = new LifeBugs([.. open], request.Catalogue.Fixed) { Gone = [.. request.Proved] };
        var approvals = request.Approved?.Lines ?? [];
        using var log = new LifeLog(folder, empty, bugs, approvals);
        var comparison = new LifeComparison(lanes[..count], bugs, TimeProvider.System)
        {
            WindowLanes = lanes,
            Budget = request.LivesDuration,
            LastTier = LifeExplorer.Tiers - (request.SendsAll ? 1 : 2),
            MayOverrun = request.LivesMayOverrun,
            Features = features,
            Guards = [.. features.Cases, .. GuardTable.Cases.Where(one => request.SendsAll || !one.IsNightly)],
            GuardTime = request.GuardTime,
            Log = log,
            Approvals = approvals,
            Progress = print,
            Proven = request.Proven,
        };
        print($"{LifeChange.Protocol}: sequences of admin calls, restarts and damage, "
            + $"for about {(int)request.ExpectedLivesDuration.TotalSeconds} s");
        try
        {
            return await comparison.RunAsync(empty, stop);
        }
        finally
        {
            await Task.WhenAll(lanes.Select(lane => lane.DisposeAsync().AsTask()));
        }

        // These need a KEK file. A declared one stays, so that the result says why it never succeeded.
        bool IsOutOfReach(Feature feature) => request.Settings.KekService is not null
            && (feature == Feature.Rewrap || feature == Feature.VerifyBackup)
            && !request.Settings.Tuning.Features.Declares(feature);
    }

    private static async Task<FeatureSurvey> SurveyAsync(TwinRequest request, string folder, CancellationToken stop)
    {
        var settings = request.Settings;
        await using var cluster =
            await PlainCluster.CreateAsync(request.Node, 1, settings.Tuning, settings.Defect, folder, stop);

        // The lives report a node that does not start.
        await cluster.StartAsync(stop);
        return (await NodeProbe.SurveyAsync(cluster, new ClusterControl(cluster, TimeProvider.System), stop)).Features;
    }

    private static int CountLanes(TwinRequest request, Action<string> print)
    {
        // Nodes spend much of a life waiting for their timers, so there are more lanes than cores.
        var wanted = 2 * Environment.ProcessorCount;
        if (request.Node.Driver == RunSubject.DockerDriver)
            return Math.Min(wanted, MaxContainerLanes);

        // Each build of a lane runs two nodes at most. They have neither links nor load, and so need little.
        var check = new MachineCheck(
        [
            MachineResources.OpenFiles with { Usual = 30 },
            MachineResources.Memory with { Usual = 64 << 20 },
            MachineResources.Threads,
            MachineResources.TemporaryDisk,
        ]);
        return check.FitJobs(Math.Min(wanted, MaxLanes), request.Base is null ? 2 : 4, print);
    }

    /// <summary>Counts the lanes for windows. A lane starts no cluster until it is used.</summary>
    private static int CountWindowLanes(TwinRequest request, IStoredOutcomes? stored)
    {
        if (request.Node.Driver == RunSubject.DockerDriver)
            return 0;
        var first = GuardTable.Cases.First(one => one.Life.HasVoters).Life;
        var builds = request.Base is null || stored?.Has($"{first}") == true ? 1 : 2;

        // Each lane keeps the ports and proxies of up to three clusters open.
        var check = new MachineCheck(
        [
            MachineResources.OpenFiles with { Usual = 100 },
            MachineResources.Memory with { Usual = 64 << 20 },
            MachineResources.Threads,
            MachineResources.TemporaryDisk,
        ]);
        var wanted = Math.Min(WindowsPerCore * Environment.ProcessorCount, MaxWindows) / builds;
        return check.FitJobs(wanted, nodes: 2 * builds, print: _ => { });
    }
}
