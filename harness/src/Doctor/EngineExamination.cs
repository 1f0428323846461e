using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Harness.Clusters.Containers;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Harness.Doctor;

/// <summary>
/// Preflight checks of the Docker Engine. Kernel features are probed in a container, because the Engine may be remote.
/// </summary>
/// <param name="faults">The fault catalogue, used to report unsupported faults.</param>
/// <param name="build">The digest of this build's reference node, as in its image's label; null if unknown.</param>
internal sealed class EngineExamination(TimeProvider time, string? build, ImmutableArray<Fault> faults)
{
    private const string Subject = "Docker Engine";
    private const string NodeRemedy = "only the reference node needs it (make images); name your own image with --image";
    private const string ToolboxRemedy = "the first run with containers builds it; run doctor again then to check the kernel";
    private const long MemoryForOneRun = 1L << 30;
    private const long EnoughMemory = 2L << 30;
    private const long DiskForOneRun = 256L << 20;
    private const long EnoughDisk = 2L << 30;

    /// <summary>The image under test; null for that of the reference node.</summary>
    internal string? Image { get; init; }

    public async Task<IReadOnlyList<Examination>> ExamineAsync(CancellationToken cancellationToken)
    {
        try
        {
            using var engine = await EngineClient.ConnectAsync(EngineAddress.FromEnvironment(), time, cancellationToken);
            return await ExamineAsync(engine, cancellationToken);
        }
        catch (EngineException e)
        {
            return [new Examination(Subject, Grade.Missing, e.Message, "install Docker (apt-get install docker.io) or set DOCKER_HOST; until then, runs use processes")];
        }
    }

    private async Task<IReadOnlyList<Examination>> ExamineAsync(EngineClient engine, CancellationToken cancellationToken)
    {
        var (memory, system) = await engine.MachineAsync(cancellationToken);
        var toolbox = await ImageAsync(engine, "toolbox image", DockerClusterOptions.DefaultToolbox, ToolboxRemedy, cancellationToken);
        return
        [
            new Examination(Subject, Grade.Good, $"{engine.ServerVersion} at {engine.Address} ({engine.Address.Why}), API {engine.ApiVersion}, {system}, kernel {engine.KernelVersion}"),
            MachineExamination.GradeBytes("Engine's memory", memory, MemoryForOneRun, EnoughMemory, "add memory to its machine, or lower --nodes"),
            await NodeImageAsync(engine, cancellationToken),
            toolbox,
            .. toolbox.Grade == Grade.Good ? await KernelAsync(engine, cancellationToken) : [],
        ];
    }

    /// <summary>
    /// Checks that the reference node's image exists and matches this build. Runs default to Docker only if it does.
    /// </summary>
    private async Task<Examination> NodeImageAsync(EngineClient engine, CancellationToken cancellationToken)
    {
        if (Image is not null)
            return await ImageAsync(engine, "node image", Image, "build it, or a run will pull it", cancellationToken);
        var found = await ImageAsync(engine, "node image", DockerClusterOptions.DefaultImage, NodeRemedy, cancellationToken);
        if (found.Grade != Grade.Good || build is null)
            return found;
        var image = await engine.Resources.FindImageAsync(DockerClusterOptions.DefaultImage, cancellationToken);
        return image?.Labels.GetValueOrDefault(DockerClusterOptions.BuildLabel) == build
            ? found
            : found with { Grade = Grade.Limited, Finding = $"{found.Finding}, from a different build: runs use it only with --driver docker", Remedy = "make images" };
    }

    private static async Task<Examination> ImageAsync(
        EngineClient engine, string subject, string name, string remedy, CancellationToken cancellationToken) =>
        await engine.Resources.FindImageAsync(name, cancellationToken) is { } image
            ? new Examination(subject, Grade.Good, string.Create(CultureInfo.InvariantCulture, $"{name}, {image.Size >> 20} MB"))
            : new Examination(subject, Grade.Limited, $"{name} has not been built", remedy);

    private async Task<IReadOnlyList<Examination>> KernelAsync(EngineClient engine, CancellationToken cancellationToken)
    {
        await using var probe = await KernelProbe.StartAsync(engine);
        var machine = await probe.AbilitiesAsync(cancellationToken);
        return
        [
            await probe.FreeDiskAsync(cancellationToken) is { } free
                ? MachineExamination.GradeBytes("Engine's disk", free, DiskForOneRun, EnoughDisk, "run docker system prune, or give the Engine a larger disk")
                : new Examination("Engine's disk", Grade.Limited, "its free space could not be read", "docker system df"),
            await probe.CanAsync(KernelProbe.Filter, cancellationToken)
                ? new Examination("packet filter", Grade.Good, "iptables can partition nodes and drop packets")
                : new Examination("packet filter", Grade.Missing, "iptables does not work in a container", "the kernel of the Engine's machine needs nf_tables with xt_statistic"),
            machine.DuplicationObstacle is null
                ? new Examination("packet duplication", Grade.Good, "with the iptables TEE target")
                : new Examination("packet duplication", Grade.Limited, "the kernel lacks xt_TEE", "leave packet duplication out of --faults"),
            machine.ResetObstacle is { } obstacle
                ? new Examination("connection resets", Grade.Limited, obstacle, "use another kernel, or --driver process")
                : new Examination("connection resets", Grade.Good, "with ss -K"),
            .. FaultExamination.Examine(faults, machine),
        ];
    }
}
