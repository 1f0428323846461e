namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>Result of an offline command of the node.</summary>
internal sealed record CommandResult(int ExitCode, string Output);
