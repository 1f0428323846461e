using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Archives;

/// <summary>Converts a run to rows of the archive tables that reference <c>runs</c>.</summary>
internal static class RunParts
{
    /// <summary>The operation type names used in histories, indexed by <see cref="OperationType"/>.</summary>
    private static readonly string[] Types = ["invoke", "ok", "fail", "info"];

    /// <param name="id">The run's id in <c>runs</c>.</param>
    public static ImmutableArray<RowSet> Of(long id, ArchivedRun run) =>
    [
        new("results", ["run", "checker", "verdict", "findings"], run.Verdict.Results.Select(result => (object?[])[id, result.Checker, VerdictName.Of(result.Verdict), (long)result.Findings.Length])),
        new(
            "causes",
            [
                "run", "place", "mechanism", "what", "findings", "seconds", "preceded_by", "first_evidence",
                "signature", "known_issue", "known_issue_link", "issue", "step",
            ],
            from entry in run.Verdict.Causes.Index()
            let cause = entry.Item
            let outline = CauseOutline.Of(cause)
            select (object?[])
            [
                id, (long)entry.Index, cause.Mechanism, cause.What, (long)cause.Findings, cause.Time / 1e9,
                cause.After, cause.First.Message, cause.Signature, outline.KnownIssue, outline.KnownIssueLink,
                outline.Issue, outline.Step,
            ]),
        new(
            "findings",
            ["run", "checker", "kind", "message", "doubt", "key", "node", "capture", "file", "file_offset", "operations"],
            from result in run.Verdict.Results
            from finding in result.Findings
            select (object?[])
            [
                id, result.Checker, finding.Kind, finding.Message, finding.IsDoubt, finding.Key, finding.Node, finding.Capture, finding.File, finding.Offset, string.Join(' ', finding.Operations),
            ]),
        new(
            "situations",
            ["run", "phase", "event", "role", "faults"],
            run.Verdict.Situations.Select(situation => (object?[])[id, situation.Phase, situation.Event, situation.Role, situation.Faults])),
        new(
            "latencies",
            ["run", "phase", "function", "seconds", "ok", "failed", "info", "median_ms", "p95_ms", "p99_ms", "max_ms"],
            run.Speeds.Select(speed => (object?[])
            [
                id, speed.Phase, speed.Function, speed.Seconds, speed.Ok, speed.Failed, speed.Info, speed.Median, speed.Percentile95, speed.Percentile99, speed.Maximum,
            ])),
        new(
            "operations",
            ["run", "idx", "time_ns", "process", "type", "function", "key", "value", "error", "node"],
            run.History.Select(operation => (object?[])
            [
                id,
                operation.Index,
                operation.Time,
                (long)operation.Process,
                Types[(int)operation.Type],
                operation.Function,
                operation.Key,
                operation.Value.IsNil ? null : operation.Value.ToString(),
                operation.Error,
                operation.Node,
            ])),
    ];
}
