namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>The values of <see cref="Fault.Group"/> that plans treat specially.</summary>
internal static class FaultGroup
{
    public const string Process = "process";
    public const string Network = "network";
    public const string Disk = "disk";
    public const string Clock = "clock";
    public const string Admin = "admin";
    public const string Clients = "clients";
}
