using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Requests.Admin;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>Puts the steps and outcomes of a request file's life into words.</summary>
internal static class LifeRowText
{
    private const string Valid = "valid";

    /// <summary>The fields of an outcome that hold a node's exit, or the requests that failed.</summary>
    private static readonly string[] Failures =
        [LifeOutcome.Status, LifeOutcome.Peer, LifeOutcome.Stuck, LifeOutcome.Writes, LifeOutcome.Reads];

    /// <summary>Returns null if the row is no step of a life.</summary>
    public static string? DescribeStep(RequestRow row) =>
        row is { Protocol: RequestTable.Admin, Sides: [[var step]] }
        && (step.Operation == AdminRow.Step || AdminRow.BeginsLife(step))
            ? AdminRow.Format(step).TrimStart('#', ' ')
            : null;

    /// <summary>Explains an outcome whose violations the row forbids; null if it failed for another reason.</summary>
    /// <param name="steps">The life so far, which ends with that outcome.</param>
    public static ReproResult? DescribeViolations(
        RequestRow row, List<(Life Life, LifeOutcome Outcome)> steps, JsonNode? outcome)
    {
        if (outcome?[LifeOutcome.Violations] is not JsonObject { Count: > 0 } found
            || row.Right is not [var pattern]
            || ReplyJson.Parse(pattern) is not JsonObject expected
            || (expected.Count != 1 && pattern != LifeSyntax.RefusedPattern)
            || !(expected.ContainsKey(Valid) || expected.ContainsKey(LifeOutcome.Violations)))
        {
            return null;
        }

        var kinds = found.Select(one => one.Key).OrderBy(LifeViolations.Rank).ToList();
        var forbidden = (expected[LifeOutcome.Violations] as JsonObject)?.Select(one => one.Key) ?? [];
        var failed = FailedLife.AtFirstViolation(steps);
        var earlier = failed.Steps.Count < steps.Count ? $" (first seen at step {failed.Life.Depth})" : "";
        return new(Verdict.Invalid, failed.Describe() + earlier)
        {
            Life = failed,
            Details =
            [
                $"  expected: no violation {string.Join(" or ", forbidden)}".TrimEnd(),
                .. kinds.Select(kind => $"  actual:   {LifeViolations.Describe(kind)} ({kind})"),
                .. Failures.Where(name => outcome[name] is { } text && $"{text}" != LifeOutcome.Runs)
                    .Select(name => $"  {name}: {outcome[name]}"),
                .. earlier is "" ? [] : (string[])[$"  first seen after step {failed.Life.Describe().Last()}"],
                .. failed.ListEvidence(),
            ],
        };
    }
}
