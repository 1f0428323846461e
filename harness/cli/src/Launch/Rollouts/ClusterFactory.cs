using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Containers;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Clusters.Local;
using Elastickv.Jepsen.Harness.Doctor;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>Creates a run's cluster without starting it.</summary>
internal static class ClusterFactory
{
    /// <param name="say">Receives progress messages.</param>
    /// <exception cref="ClusterException">Creation failed; the run's folder is deleted.</exception>
    public static async Task<ICluster> CreateAsync(RolloutRequest request, RunFolder folder, Action<string> say, CancellationToken stop)
    {
        try
        {
            if (request.Driver.Driver == Driver.Process)
                MachineCheck.With(MachineResources.StoreDisk(request.Store)).Require(request.Plan.Settings.Nodes);
            if (request.Plan.Settings.KekService is { } kind)
                say($"starting the key service ({NodeSetupOptions.NameOf(kind)})");
            var cluster = request.Engines.Count > 0
                ? await HostsCluster.CreateAsync(
                    Containers(request, folder, say), request.Engines, TimeProvider.System, stop)
                : request.Driver.Driver == Driver.Docker
                    ? await Drivers.CreateAsync(Containers(request, folder, say), stop)
                    : await Drivers.CreateAsync(Processes(request, folder), stop);
            return ActiveTrial.Current.Watch(cluster, request.Subject.IsBase);
        }
        catch (Exception exception) when (exception is ClusterException or EngineException or OperationCanceledException)
        {
            RunStore.Discard(folder);
            throw;
        }
    }

    private static ProcessClusterOptions Processes(RolloutRequest request, RunFolder folder) => new()
    {
        NodeBinary = request.NodeBinary,
        PreviousBinary = request.Previous,
        RunDirectory = folder.Root,
        NodeCount = request.Plan.Settings.Nodes,
        Tuning = FindTuning(request.Plan),
        Defect = request.Plan.Settings.Defect,
        BasePort = request.BasePort,
        HasVolumes = request.Plan.Injects(fault => fault.NeedsVolumes),
        InMemory = request.Plan.Settings.Dense,
    };

    private static DockerClusterOptions Containers(RolloutRequest request, RunFolder folder, Action<string> say) => new()
    {
        Engine = request.Engines.Count > 0 ? request.Engines.First().Value : EngineAddress.FromEnvironment(),
        Image = request.Image,
        ReferenceBinary = NodeBinary.Default,
        PreviousImage = request.Previous,
        RunDirectory = folder.Root,
        NodeCount = request.Plan.Settings.Nodes,
        Tuning = FindTuning(request.Plan),
        Defect = request.Plan.Settings.Defect,
        BasePort = request.BasePort,
        HasVolumes = request.Plan.Injects(fault => fault.NeedsVolumes),
        InMemory = request.Plan.Settings.Dense,
        SavesDeadDisks = !request.DiscardsDisks,
        Say = say,
    };

    private static NodeTuning FindTuning(Plan plan) =>
        plan.Settings.Tuning with { AllowsSplits = plan.Injects(fault => fault is SplitRange) };
}
