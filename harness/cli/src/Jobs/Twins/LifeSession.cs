using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Features;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Harness.Runs;
using Elastickv.Jepsen.Harness.Scheduling;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Lives.Review;
using Elastickv.Jepsen.Workloads.Requests.Admin;
using Elastickv.Jepsen.Workloads.Scripts;
using Elastickv.Jepsen.Workloads.Twins;

namespace Elastickv.Jepsen.Cli.Jobs.Twins;

/// <summary>Sets up clusters for lives: sequences of admin calls, restarts and damage.</summary>
internal static class LifeSession
{
    /// <summary>The most lanes with Docker. Each needs six networks, and an Engine has about 30.</summary>
    private const int MaxContainerLanes = 3;

    public static int FindMaxLanes(RunSubject build) =>
        build.Driver == RunSubject.DockerDriver ? MaxContainerLanes : int.MaxValue;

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

    public static async Task<TwinReport> RunAsync(
        TwinSession session, StoredAnswers? stored, WorkProgress.Part part, CancellationToken stop)
    {
        var (request, queue) = (session.Request, session.Queue);
        var empty = request.BeginReport();
        if (request.Settings.Unencrypted)
            return empty with { NotCompared = [$"{LifeChange.Protocol}: they need the encryption flags"] };
        using var disks = TemporaryFolder.Create("lives");

        var survey = request.Features ?? await queue.RunAsync(
            new(WorkKind.Life, Nodes: 1, Cores: 0), () => SurveyAsync(request, $"{disks.Path}/probe", stop), stop);
        var features = new FeatureLives(survey with { Expected = survey.Expected.RemoveAll(IsOutOfReach) });
        await using var lanes = new LifeLanes(queue, CreateLane, builds: request.Base is null ? 1 : 2)
        {
            MaxLanes = FindMaxLanes(request.Node),
            Stored = stored,
        };
        var (bugs, approvals) = (ListBugs(request), request.Approved?.Lines ?? []);
        using var log = new LifeLog(session.Folder, empty, bugs, approvals);
        var cases = request.SendsAll ? LawfulLives.ListLong(bugs.Open, empty.Seed) : LawfulLives.ListShort(bugs.Open);
        cases.AddRange(GuardTable.Cases.Where(one => request.SendsAll || !one.IsNightly));

        // Each night gets to other cases. Those of features stay first, since each feature must succeed.
        if (request.LivesLimit is not null)
            new SeededRandom(empty.Seed).Shuffle(cases);
        var comparison = new LifeComparison(lanes, bugs, queue.Time)
        {
            Budget = session.Fit(request.LivesDuration),
            LastTier = LifeExplorer.Tiers - (request.SendsAll ? 1 : 2),
            MayOverrun = request.LivesMayOverrun,
            Features = features,
            Guards = [.. features.Cases, .. cases],
            Endings = new(asksAll: request.SendsAll),
            GuardTime = request.GuardTime,
            Limit = request.LivesLimit,
            Failed = request.FailedLives,
            Log = log,
            Approvals = approvals,
            MayExcuse = session.MayExcuseAsync,
            Progress = session.Print,
            Sighted = session.Sight,
            Proven = session.Prove,
        };
        part.Measure = comparison.Measure;
        return await comparison.RunAsync(empty, stop);

        LifeLane CreateLane(int lane) => new(
            request.Base is null ? null : CreateRunner(request.Base, request.BaselineSettings, $"{disks.Path}/a{lane}"),
            CreateRunner(request.Node, request.Settings, $"{disks.Path}/b{lane}"),
            stored)
        {
            Listed = [.. LifeBugs.ListShortest(request.Known).Where(life => life.IsTimed || life.HasVoters)],

            // A build that is compared with itself fills the store.
            SparesWindows = request.EndsAtMinimum && request.Base?.Node != request.Node.Node,
        };

        // These need a KEK file. A declared one stays, so that the result says why it never succeeded.
        bool IsOutOfReach(Feature feature) => request.Settings.KekService is not null
            && (feature == Feature.Rewrap || feature == Feature.VerifyBackup)
            && !request.Settings.Tuning.Features.Declares(feature);
    }

    /// <summary>Prints what the <see cref="FirstLives"/> show, before the comparison can begin.</summary>
    public static async Task PreviewAsync(
        TwinRequest request, RunSubject baseline, WorkQueue queue, TextWriter output, CancellationToken stop)
    {
        // It is never finished, so its crashes and grave harm stay open unless a test accounts for them.
        using var trial = ActiveTrial.BeginTest("the first lives");
        using var disks = TemporaryFolder.Create("lives");
        await using var lanes = new LifeLanes(queue, CreateLane, builds: 2);
        try
        {
            await FirstLives.PreviewAsync(
                lanes, ListBugs(request), request.Approved?.Lines ?? [],
                found => Sight(found.Change, found.IsGrave, output), stop);
        }
        catch (Exception failure) when (failure
            is ClusterException or NodeFlagsException or DeadlineException or IOException or OperationCanceledException)
        {
            // The comparison meets the same problem, and reports it.
        }

        LifeLane CreateLane(int lane) => new(
            CreateRunner(baseline, request.BaselineSettings, $"{disks.Path}/a{lane}"),
            CreateRunner(request.Node, request.Settings, $"{disks.Path}/b{lane}"));
    }

    /// <summary>Prints a change that has been seen once, and returns the key under which a grave one is kept.</summary>
    public static string Sight(LifeChange change, bool isGrave, TextWriter output)
    {
        var cause = ChangeText.Describe(change).Cause;
        if (isGrave)
            ActiveTrial.Current.See(cause, $"{cause}, after {change.Life}");
        output.WriteLine(ErrorLine.Of($"SEEN, not yet confirmed: {cause}, after {change.Life}"));
        return cause;
    }

    private static LifeBugs ListBugs(TwinRequest request) =>
        new([.. request.Known.Where(issue => issue.IsExpectedOf(request.Node))], request.Catalogue.Fixed);

    private static async Task<FeatureSurvey> SurveyAsync(TwinRequest request, string folder, CancellationToken stop)
    {
        var settings = request.Settings;
        await using var cluster =
            await PlainCluster.CreateAsync(request.Node, 1, settings.Tuning, settings.Defect, folder, stop);

        // The lives report a node that does not start.
        await cluster.StartAsync(stop);
        return (await NodeProbe.SurveyAsync(cluster, new ClusterControl(cluster, TimeProvider.System), stop)).Features;
    }
}
