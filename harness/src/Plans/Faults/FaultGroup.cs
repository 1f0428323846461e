namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>The categories of faults.</summary>
internal static class FaultGroup
{
    public const string Process = "process";
    public const string Network = "network";
    public const string Disk = "disk";
    public const string Clock = "clock";
    public const string Admin = "admin";
    public const string Clients = "clients";
    public const string Keys = "keys";
    public const string Membership = "membership";
}
