using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Judging;

/// <summary>A finished run's folder and verdict.</summary>
public sealed record JudgedRun(RunFolder Folder, RunVerdict Verdict);
