namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>The result of cleaning up dead runs in a Docker Engine.</summary>
/// <param name="Resources">How many containers, networks and volumes were removed.</param>
/// <param name="Notes">Messages for the user about the disks that were saved or kept.</param>
internal sealed record Removal(int Resources, IReadOnlyList<string> Notes);
