using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Judging;

internal sealed record JudgedRun(RunFolder Folder, RunVerdict Verdict);
