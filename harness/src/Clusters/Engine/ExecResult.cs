namespace Elastickv.Jepsen.Harness.Clusters.Engine;

public sealed record ExecResult(int ExitCode, string Output);
