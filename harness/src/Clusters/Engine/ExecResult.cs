namespace Elastickv.Jepsen.Harness.Clusters.Engine;

/// <summary>The result of a command run in a container.</summary>
public sealed record ExecResult(int ExitCode, string Output);
