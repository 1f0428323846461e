namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>The machine's CPU and disk pressure over an interval, whose bounds are in nanoseconds of the run.</summary>
/// <param name="Cpu">The share of that time in which some task waited for a processor.</param>
/// <param name="Disk">The share in which some task waited for a disk.</param>
/// <param name="Nodes">The share of all processors that the run's nodes used.</param>
internal sealed record MachineLoad(long Begin, long End, double Cpu, double Disk, double Nodes);
