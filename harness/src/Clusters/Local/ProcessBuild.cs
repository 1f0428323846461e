namespace Elastickv.Jepsen.Harness.Clusters.Local;

/// <summary>A node's executable, and how it is started.</summary>
internal sealed record ProcessBuild(NodeProgram Program, NodeCommandLine CommandLine);
