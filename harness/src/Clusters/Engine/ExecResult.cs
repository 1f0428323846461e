namespace Elastickv.Jepsen.Harness.Clusters.Engine;

internal sealed record ExecResult(int ExitCode, string Output);
