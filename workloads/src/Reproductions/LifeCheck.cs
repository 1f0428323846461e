using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Harness.Clusters.Features;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Reproductions;

/// <summary>
/// Keeps a file's life from passing without having tested its subject: after a violation that neither the file nor an
/// open bug names, a step that the build lacks or that missed its aim, or a valid call that was refused.
/// </summary>
/// <remarks>A later row may forbid that violation and must then fail for it, so the doubt waits for the end.</remarks>
internal sealed class LifeCheck(IReadOnlyList<KnownIssue> open)
{
    private readonly HashSet<string> _expected = new(StringComparer.Ordinal);

    /// <summary>Why the lives so far prove nothing; null if they do.</summary>
    public string? Doubt { get; private set; }

    /// <summary>Notes the outcome of a step whose row has passed.</summary>
    public void Add(RequestRow row, Life life, LifeOutcome outcome)
    {
        var fields = row.Right.SelectMany(pattern => ReplyJson.Parse(RequestRow.Fill(pattern, "1")) as JsonObject ?? [])
            .ToLookup(field => field.Key, field => field.Value, StringComparer.Ordinal);

        // The row has passed, so it expects whichever of these the outcome has.
        _expected.UnionWith(outcome[LifeOutcome.Violations].Where(violation => fields.Contains("valid")
            || fields[LifeOutcome.Violations].Any(named => named?[LifeViolations.Split(violation).Kind] is not null)
            || (fields.Contains(LifeOutcome.Status) && LifeViolations.Split(violation).Kind == LifeViolations.Stops)));
        var other = outcome[LifeOutcome.Violations].Except(_expected, StringComparer.Ordinal)
            .Where(violation => LifeBugs.Find(open, life, violation) is null).MinBy(LifeViolations.Rank);
        if (other is not null)
            Doubt ??= $"after step {life.Depth}, {LifeViolations.Describe(other)}";
        if (!fields.Contains(LifeOutcome.Missed) && outcome[LifeOutcome.Missed].FirstOrDefault() is { } missed)
            Doubt ??= $"step {life.Depth}, {life.Step.Name}, missed its aim: {missed}";
        var isRefused = outcome.IsRefused && !life.IsDamaged && !fields.Contains(LifeSyntax.Refused);
        if ((outcome.IsUnsupported || isRefused) && !fields.Contains(LifeOutcome.Answer))
        {
            Doubt ??= $"step {life.Depth}, {life.Step.Name}, was not carried out: " + (outcome.IsUnsupported
                ? $"the build lacks {outcome.Lacks ?? NameCall(life.Step)}"
                : outcome[LifeOutcome.Answer].First());
        }
    }

    private static string NameCall(LifeStep step) =>
        Feature.All.FirstOrDefault(one => step.Subject.StartsWith(one.Name, StringComparison.Ordinal))?.Call is { } call
            ? $"{call}, or has another name for it (docs/features.md)"
            : "the call";
}
