namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>The outcome of starting a node.</summary>
/// <param name="Ready">Whether the node's ports respond.</param>
/// <param name="Exit">Set if it exited instead; null with <paramref name="Ready"/> false means that the time limit passed.</param>
internal sealed record NodeStart(bool Ready, NodeExit? Exit);
