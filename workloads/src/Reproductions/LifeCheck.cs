using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Harness.Clusters.Features;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Reproductions;

/// <summary>
/// Keeps a life from passing without having tested its subject: after a violation that neither its file nor an open
/// bug names, a step that the build lacks or that missed its aim, or a refusal of a valid call or of the set-up.
/// </summary>
/// <remarks>A later row may forbid that violation and must then fail for it, so the doubt waits for the end.</remarks>
internal sealed class LifeCheck(IReadOnlyList<KnownIssue> open)
{
    private readonly HashSet<string> _expected = new(StringComparer.Ordinal);

    /// <summary>The first call of this life that was refused, although its row expects nothing of it.</summary>
    private string? _refusedSetUp;

    /// <summary>Why the lives so far prove nothing; null if they do.</summary>
    public string? Doubt { get; private set; }

    /// <summary>The first violation that nothing names. A time-out is none, since load can cause it.</summary>
    public string? Unnamed { get; private set; }

    /// <summary>The refused calls and starts, with their errors.</summary>
    public List<string> Refusals { get; } = [];

    /// <summary>Notes the outcome of a step that has passed.</summary>
    /// <param name="right">The patterns that its row expects.</param>
    public void Add(Life life, LifeOutcome outcome, params IEnumerable<string> right)
    {
        var fields = right.SelectMany(pattern => ReplyJson.Parse(RequestRow.Fill(pattern, "1")) as JsonObject ?? [])
            .ToLookup(field => field.Key, field => field.Value, StringComparer.Ordinal);

        // The row has passed, so it expects whichever of these the outcome has.
        _expected.UnionWith(outcome[LifeOutcome.Violations].Where(violation => fields.Contains("valid")
            || fields[LifeOutcome.Violations].Any(named => named?[LifeViolations.Split(violation).Kind] is not null)
            || (fields.Contains(LifeOutcome.Status) && LifeViolations.Split(violation).Kind == LifeViolations.Stops)));
        var other = outcome[LifeOutcome.Violations].Except(_expected, StringComparer.Ordinal)
            .Where(violation => LifeBugs.Find(open, life, violation) is null).MinBy(LifeViolations.Rank);
        if (other is not null)
            Doubt ??= $"after step {life.Depth}, {LifeViolations.Describe(other)}";
        if (other is not (null or LifeViolations.NotServing))
            Unnamed ??= other;
        AddRefusal(life, outcome, isExpected: fields.Count > 0);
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

    /// <summary>A bad call may be refused as the step under test, but not if it only prepares a later one.</summary>
    private void AddRefusal(Life life, LifeOutcome outcome, bool isExpected)
    {
        if (!life.IsDamaged)
            _refusedSetUp = null;
        else if (_refusedSetUp is not null && life.Step.IsFault)
            Doubt ??= _refusedSetUp;
        var exit = life.Step.IsStart ? outcome.Exit : null;
        if ((outcome.IsRefused ? string.Join(", ", outcome[LifeOutcome.Answer]) : exit) is not { } error)
            return;
        Refusals.Add($"step {life.Depth}, {life.Step.Name}, was refused: {error}");
        if (outcome.IsRefused && !isExpected)
            _refusedSetUp ??= Refusals[^1];
    }

    private static string NameCall(LifeStep step) =>
        Feature.All.FirstOrDefault(one => step.Subject.StartsWith(one.Name, StringComparison.Ordinal))?.Call is { } call
            ? $"{call}, or has another name for it (docs/features.md)"
            : "the call";
}
