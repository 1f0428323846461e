using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Harness.Clusters.Containers;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Harness.Doctor;

/// <summary>The Docker Engine: what containers need. The kernel is asked by a toolbox container, because the Engine may be on another machine.</summary>
/// <param name="time">The clock.</param>
/// <param name="faults">Everything that can go wrong, to say what this kernel does not allow.</param>
/// <param name="build">The digest of this build's reference node, as the image of it bears it; null if that is not known.</param>
public sealed class EngineExamination(TimeProvider time, string? build, ImmutableArray<Fault> faults)
{
    private const string Subject = "Docker Engine";
    private const long MemoryForOneRun = 1L << 30;
    private const long EnoughMemory = 2L << 30;
    private const long DiskForOneRun = 256L << 20;
    private const long EnoughDisk = 2L << 30;

    public async Task<IReadOnlyList<Examination>> ExamineAsync(CancellationToken cancellationToken)
    {
        try
        {
            using var engine = await EngineClient.ConnectAsync(EngineAddress.FromEnvironment(), time, cancellationToken);
            return await ExamineAsync(engine, cancellationToken);
        }
        catch (EngineException e)
        {
            return [new Examination(Subject, Grade.Missing, e.Message, "runs use processes until one answers: apt-get install docker.io, or set DOCKER_HOST")];
        }
    }

    private async Task<IReadOnlyList<Examination>> ExamineAsync(EngineClient engine, CancellationToken cancellationToken)
    {
        var (memory, system) = await engine.MachineAsync(cancellationToken);
        var toolbox = await ImageAsync(engine, "toolbox image", DockerClusterOptions.DefaultToolbox, cancellationToken);
        return
        [
            new Examination(Subject, Grade.Good, $"{engine.ServerVersion} at {engine.Address} ({engine.Address.Why}), API {engine.ApiVersion}, {system}, kernel {engine.KernelVersion}"),
            MachineExamination.Amount("Engine's memory", memory, MemoryForOneRun, EnoughMemory, "give its machine more, or run fewer --nodes"),
            await NodeImageAsync(engine, cancellationToken),
            toolbox,
            .. toolbox.Grade == Grade.Good ? await KernelAsync(engine, cancellationToken) : [],
        ];
    }

    /// <summary>Runs choose containers by themselves only if the image holds what was built here.</summary>
    private async Task<Examination> NodeImageAsync(EngineClient engine, CancellationToken cancellationToken)
    {
        var found = await ImageAsync(engine, "node image", DockerClusterOptions.DefaultImage, cancellationToken);
        if (found.Grade != Grade.Good || build is null)
            return found;
        var image = await engine.Things.FindImageAsync(DockerClusterOptions.DefaultImage, cancellationToken);
        return image?.Labels.GetValueOrDefault(DockerClusterOptions.BuildLabel) == build
            ? found
            : found with { Grade = Grade.Limited, Finding = $"{found.Finding}, of another build: a run takes it only with --driver docker", Remedy = "make images" };
    }

    private static async Task<Examination> ImageAsync(EngineClient engine, string subject, string name, CancellationToken cancellationToken) =>
        await engine.Things.FindImageAsync(name, cancellationToken) is { } image
            ? new Examination(subject, Grade.Good, string.Create(CultureInfo.InvariantCulture, $"{name}, {image.Size >> 20} MB"))
            : new Examination(subject, Grade.Missing, $"{name} is not there", "make images");

    private async Task<IReadOnlyList<Examination>> KernelAsync(EngineClient engine, CancellationToken cancellationToken)
    {
        await using var probe = await KernelProbe.StartAsync(engine);
        var machine = await probe.AbilitiesAsync(cancellationToken);
        return
        [
            await probe.FreeDiskAsync(cancellationToken) is { } free
                ? MachineExamination.Amount("Engine's disk", free, DiskForOneRun, EnoughDisk, "docker system prune, or a larger disk for the Engine")
                : new Examination("Engine's disk", Grade.Limited, "its free space could not be read", "docker system df"),
            await probe.CanAsync(KernelProbe.Filter, cancellationToken)
                ? new Examination("packet filter", Grade.Good, "partitions and lost packets")
                : new Examination("packet filter", Grade.Missing, "iptables does not work in a container", "the kernel of the Engine's machine needs nf_tables with xt_statistic"),
            machine.DuplicationObstacle is null
                ? new Examination("packet duplication", Grade.Good, "by TEE")
                : new Examination("packet duplication", Grade.Limited, "the kernel has no TEE", "leave out the --faults that double packets"),
            machine.ResetObstacle is { } obstacle
                ? new Examination("connection resets", Grade.Limited, obstacle, "another kernel, or --driver process")
                : new Examination("connection resets", Grade.Good, "by ss -K"),
            .. FaultExamination.Examine(faults, machine),
        ];
    }
}
