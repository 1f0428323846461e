using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Containers;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;
using Elastickv.Jepsen.Harness.Clusters.Volumes;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Runs;
using Elastickv.Jepsen.Workloads.Requests.Admin;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>A node build's capabilities, probed by starting a cluster once.</summary>
internal sealed record NodeSupport(NodeAbilities Abilities, NodeProfile Profile)
{
    /// <summary>The name of the probe's folder in the store, which is removed afterwards.</summary>
    public const string FolderName = "probe";

    /// <summary>The capabilities assumed for a node that was not probed.</summary>
    public static NodeSupport Everything { get; } =
        new(new NodeAbilities(ResyncsSidecar: true, PlantsDefects: true)
        {
            ReplacesKek = true,
            KillsItself = true,
            RotatesOnStartup = true,
            TakesKekUri = true,
        }, NodeProfile.Assumed);

    /// <summary>
    /// The key services that a swarm plan may draw. Google Cloud's is left out: a node that ignores the address of
    /// the emulator would call the real one.
    /// </summary>
    public ImmutableArray<KeyServiceKind> KeyServices { get; init; } = [];

    /// <summary>The node's gRPC methods from server reflection, as <c>Service.Method</c>.</summary>
    public ImmutableArray<string> Calls { get; init; } = [];

    /// <summary>A plan that only starts a cluster.</summary>
    public static Plan EmptyPlan(PlanSettings settings) => new() { Version = Plan.CurrentVersion, Seed = 1, Settings = settings, Steps = [] };

    /// <exception cref="ClusterException">The cluster cannot be made.</exception>
    public static async Task<NodeSupport> ProbeAsync(RolloutRequest request, TextWriter output, CancellationToken stop)
    {
        output.WriteLine($"probing what {request.Subject.Node} supports");
        using var trial = ActiveTrial.BeginQuiet("the probe of the build");
        var folder = new RunStore(request.Store).Create(FolderName, DateTimeOffset.UtcNow);
        try
        {
            await using var cluster = await ClusterFactory.CreateAsync(request, folder, _ => { }, stop);
            await cluster.StartAsync(stop);
            var profile = await ReadProfileAsync(cluster, request.Plan.Settings, stop);
            ImmutableArray<KeyServiceKind> services = [KeyServiceKind.Vault, KeyServiceKind.Aws];
            return new NodeSupport(cluster.Abilities, profile)
            {
                Calls = cluster.Nodes.FirstOrDefault(node => node.State == NodeState.Running) is { } running
                    ? [.. await new ReflectiveClient().ListMethodsAsync(new GrpcClient(running.GroupAdmins[0]), stop)]
                    : [],
                KeyServices = services.RemoveAll(
                    kind => !request.Engines.IsEmpty || KeyServiceHost.FindMissingProgram(kind) is not null),
            };
        }
        finally
        {
            if (Directory.Exists(folder.Root))
                RunStore.Discard(folder);
        }
    }

    /// <summary>Probes this machine's fault-injection capabilities.</summary>
    public static async Task<MachineAbilities> ProbeMachineAsync(Driver driver, CancellationToken stop)
    {
        if (driver == Driver.Process)
            return MachineAbilities.OfProcesses with { PowerObstacle = await VolumeProbe.ObstacleAsync() };
        using var engine = await EngineClient.ConnectAsync(EngineAddress.FromEnvironment(), TimeProvider.System, stop);
        return await ContainerMachine.ExamineAsync(engine, stop);
    }

    /// <summary>
    /// Probes the node's flags and unimplemented calls. Elections are timed only to verify a configured election
    /// timeout.
    /// </summary>
    private static async Task<NodeProfile> ReadProfileAsync(
        ICluster cluster, PlanSettings settings, CancellationToken stop)
    {
        var control = new ClusterControl(cluster, TimeProvider.System);
        if (settings.ElectionTimeout is not null && cluster.Nodes.All(node => node.State == NodeState.Running))
            return await NodeProbe.ProbeAsync(cluster, control, TimeProvider.System, stop);
        return await NodeProbe.SurveyAsync(cluster, control, stop);
    }
}
