namespace Elastickv.Jepsen.Harness.Clusters.Admin;

/// <summary>A node that claims leadership, and its term.</summary>
internal sealed record Leader(INode Node, ulong Term);
