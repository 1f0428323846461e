using System.Globalization;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>
/// The process that owns a run, stored as a label so that later runs can detect orphans. It includes the machine, since
/// liveness can only be checked where the process started.
/// </summary>
/// <param name="Machine">The boot id and the process namespace.</param>
/// <param name="Process">The suite's process.</param>
internal sealed record RunOwner(string Machine, ProcessIdentity Process)
{
    private const string BootIdFile = "/proc/sys/kernel/random/boot_id";
    private const string NamespaceLink = "/proc/self/ns/pid";

    public static RunOwner Own { get; } = new(ThisMachine(), ProcessIdentity.Own);

    /// <summary>Parses an owner label. Returns null if it is malformed.</summary>
    public static RunOwner? Parse(string? text) =>
        text?.Split('/') is [var machine, var pid, var start] && ProcessIdentity.Parse(pid, start) is { } process ? new RunOwner(machine, process) : null;

    /// <summary>Whether the run's process has certainly ended. On another machine that cannot be known.</summary>
    public bool IsDead => Machine == ThisMachine() && !Process.IsAlive;

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Machine}/{Process.Pid}/{Process.StartTime}");

    private static string ThisMachine() => $"{File.ReadAllText(BootIdFile).Trim()}-{new FileInfo(NamespaceLink).LinkTarget?.Trim('p', 'i', 'd', ':', '[', ']')}";
}
