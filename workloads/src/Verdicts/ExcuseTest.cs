using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Workloads.Verdicts;

/// <summary>Decides whether a listed bug may excuse a finding on this build. It may run its reproduction.</summary>
internal delegate Task<bool> ExcuseTest(KnownIssue issue, bool isGrave, CancellationToken stop);
