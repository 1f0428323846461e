using System.Globalization;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;
using Elastickv.Jepsen.Harness.Clusters.Local;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Doctor;

/// <summary>Preflight checks of the local machine, for the process driver and the run store.</summary>
/// <param name="store">The folder of all runs; need not exist yet.</param>
internal sealed class MachineExamination(string nodeBinary, string store)
{
    private const int Ports = 4 * 3;

    public IEnumerable<Examination> Examine() =>
    [
        Binary(),
        Processors(),
        .. MachineResources.Limits.Select(limit => limit.Examine(MachineCheck.UsualNodes)),
        Folder(
            store,
            MachineResources.StoreDisk(store),
            "no run can be stored",
            "work in another folder, or give every command another --store"),
        Folder(Path.GetTempPath(), MachineResources.TemporaryDisk, "no builds can be compared", "set TMPDIR"),
        LoopbackPorts(),
        .. Enum.GetValues<KeyServiceKind>().Select(KeyService),
    ];

    private static Examination KeyService(KeyServiceKind kind)
    {
        var subject = $"key service {kind}".ToLowerInvariant();
        return KeyServiceHost.FindMissingProgram(kind) is { } program
            ? new Examination(
                subject,
                Grade.Limited,
                $"{program} is not on the PATH, so a gate cannot test this service",
                "install it, for example from conda-forge")
            : new Examination(subject, Grade.Good, "available");
    }

    private Examination Binary() => File.Exists(nodeBinary)
        ? new Examination("node binary", Grade.Good, nodeBinary)
        : new Examination("node binary", Grade.Missing, $"{nodeBinary} does not exist",
            "build it, or name another with --node-binary; make build builds the reference node");

    private static Examination Processors() => Environment.ProcessorCount >= 2
        ? new Examination("processors", Grade.Good, string.Create(CultureInfo.InvariantCulture, $"{Environment.ProcessorCount}"))
        : new Examination("processors", Grade.Limited, "1", "expect elections under load; a lower --rate helps");

    private static Examination Folder(string path, MachineResource disk, string consequence, string remedy) =>
        FolderSpace.IsWritable(path) ? disk.Examine(MachineCheck.UsualNodes) : new Examination(
            disk.Name,
            Grade.Limited,
            $"{consequence}, because {FolderSpace.FindExisting(path)} is not a folder that you can write to",
            remedy);

    private static Examination LoopbackPorts()
    {
        var reserved = new List<PortReservation>();
        try
        {
            for (var i = 0; i < Ports; i++)
                reserved.Add(new PortReservation(0));
            return new Examination("loopback ports", Grade.Good, string.Create(CultureInfo.InvariantCulture, $"{Ports} are free"));
        }
        catch (ClusterException e)
        {
            return new Examination("loopback ports", Grade.Missing, e.Message, "check net.ipv4.ip_local_port_range and which ports are in use");
        }
        finally
        {
            reserved.ForEach(port => port.Dispose());
        }
    }

    /// <summary>Rates a byte count against a minimum and a recommended amount.</summary>
    internal static Examination GradeBytes(string subject, long bytes, long needed, long enough, string remedy)
    {
        var text = string.Create(CultureInfo.InvariantCulture, $"{bytes / (double)(1 << 30):0.0} GB");
        return bytes >= enough
            ? new Examination(subject, Grade.Good, text)
            : new Examination(subject, bytes >= needed ? Grade.Limited : Grade.Missing, $"only {text}", remedy);
    }
}
