namespace Elastickv.Jepsen.Harness.Clusters.Admin;

/// <summary>A node that claims leadership, and its term.</summary>
public sealed record Leader(INode Node, ulong Term);
