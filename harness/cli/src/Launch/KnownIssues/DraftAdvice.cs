using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Launch.KnownIssues;

/// <summary>Advises the user how to complete a drafted known issue.</summary>
internal static class DraftAdvice
{
    /// <param name="outcome">The outcome of the run with the draft accepted.</param>
    /// <param name="drafted">The causes that the draft explains.</param>
    public static IEnumerable<string> ExplainUndecided(StoredRun run, RunOutcome outcome, IEnumerable<Cause> drafted)
    {
        foreach (var reason in UnknownReason.FindAll(outcome))
            yield return $"Unknown: {reason.Text}.";
        var triggers = drafted.Select(cause => FindTrigger(run, cause)).OfType<string>().Distinct(StringComparer.Ordinal);
        var faults = string.Join(", ", triggers.Select(name => $$"""{"fault": "{{name}}"}"""));
        yield return "An entry excuses violations, but no unknown result. If the bug causes this, keep it out of runs"
            + (faults.Length > 0
                ? $$""" by avoiding what came before it. Add to its entry: "avoid": {"faults": [{{faults}}]}"""
                : ": add \"avoid\" to its entry, with the \"commands\", \"faults\" or \"node-args\" that get past it.");
    }

    public static string ExplainRefusal(string signature) =>
        $"No entry is drafted for {signature}: it would accept that damage from any bug. Write one whose \"findings\" "
        + "explanation has a \"key\" or a \"when\"; see docs/reference/explanations.md.";

    public static string MoreRuns =>
        "One run may not show every symptom of a bug. If another seed fails with a new cause from it, add that too: "
        + $"{Executable.Name} known-issue OTHER_RUN --add-to FILE";

    /// <summary>
    /// Returns the likely triggering fault: a restart of an affected node, or else the last preceding fault.
    /// </summary>
    private static string? FindTrigger(StoredRun run, Cause cause)
    {
        var earlier = run.Timeline.Where(entry => entry.Time <= cause.Time).ToList();
        return earlier.Exists(entry =>
            entry is { Kind: RunEventKind.NodeStart, Name: not StartReason.First } && entry.Nodes.Any(cause.Nodes.Contains))
            ? AvoidedFault.Restarts
            : earlier.FindLast(entry => entry.Kind == RunEventKind.FaultBegin)?.Name;
    }
}
