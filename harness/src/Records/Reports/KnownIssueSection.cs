using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>The known issues that should have shown and did not: somebody may have mended them. Those that showed stand beside their causes.</summary>
internal static class KnownIssueSection
{
    public static IEnumerable<string> Lines(StoredRun run, RunVerdict verdict) =>
        from issue in KnownCauses.Expected(run.KnownIssues, run.Timeline)
        where issue.Scenario is { } scenario && scenario == run.Plan.Scenario?.Name && verdict.Verdict != Verdict.Unknown
        where !verdict.Causes.Any(cause => cause.Known == issue.ToString())
        select PrintableText.Of($"{issue} was not reproduced by its own scenario, so it may be fixed");
}
