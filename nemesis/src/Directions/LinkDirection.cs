namespace Elastickv.Jepsen.Harness.Plans.Faults;

internal enum LinkDirection
{
    /// <summary>Traffic from other nodes to the target.</summary>
    Inbound,

    /// <summary>Traffic from the target to other nodes.</summary>
    Outbound,
}
