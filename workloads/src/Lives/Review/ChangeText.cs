using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Harness.Clusters.Points;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Verdicts;

namespace Elastickv.Jepsen.Workloads.Lives.Review;

/// <summary>Describes a change of a life for reports.</summary>
internal static class ChangeText
{
    private const string Absent = "(absent)";

    public static TwinDifference Describe(LifeChange change)
    {
        var (trial, isViolation) = (change.Trial, change.IsViolation);
        var (old, now) = isViolation
            ? (ListViolations(trial.Base), ListViolations(trial.Candidate))
            : (Quote(change, change.Old), Quote(change, change.Now));
        return new(LifeChange.Label(NameCause(change)), [.. change.Life.Describe()], change.Field, old, now)
        {
            IsOfLife = true,
            Direction = change.Direction,
            Subject = change.Subject,
            Items = [change.Item],
            Life = isViolation ? $"{change.Life}" : null,
            Violation = isViolation ? change.Now : null,
            Expected = isViolation ? LifeViolations.DescribeExpected(change.Now) : null,
            Actual = isViolation ? $"on {NameNode(change)}, {LifeViolations.Describe(change.Now)}" : null,
            Evidence =
            [
                .. QuoteBase(change),
                .. IsExplainedByLogs(change) ? trial.Candidate.Evidence.Lines : [],
                .. ChangedCode.Format(trial.Candidate.Evidence.ChangedCode),
            ],
            Wrong = change.Objection,
            Severity = change.Severity,
            Returns = change.Returns,
            Reproduction = FormatFile(change),
        };
    }

    /// <summary>Describes a violation that only the base has.</summary>
    public static TwinDifference DescribeFix(string id, LifeTrial trial, string violation) =>
        Describe(LifeChange.OfViolation(trial, violation)) with
        {
            Direction = Direction.Safer,
            Severity = Severity.Change,
            Expected = null,
            Actual = null,
            Evidence = [],
            Wrong = null,
            Fixes = id,
        };

    private static string NameCause(LifeChange change)
    {
        var isStart = change.Subject == "start";
        var title = change.Direction == Direction.Safer ? change.Subject : change.Line.Title;
        var input = InputText.HasPhase(change.Item) ? InputText.Describe(change.Item) : $"after {change.Item}";
        var words = change.Direction switch
        {
            Direction.Halts => change.Trial.Candidate.HasCrashed ? "it now crashes" : "a node now stops or stalls",
            Direction.Looser when change is { Forks: false, Field: LifeOutcome.Status or LifeOutcome.Answer } =>
                "its guard is gone, and another refuses",
            Direction.Looser when !new StepCourse(change.Trial.Candidate).Runs =>
                "its guard is gone, and a node now stops or stalls",
            Direction.Looser => isStart ? "a damaged node runs that was refused before" : "it is now accepted",
            Direction.Stricter => "it is now refused",
            Direction.Safer => new StepCourse(change.Trial.Base!).Ending switch
            {
                Ending.Stalls => "only the base stalls",
                Ending.Accepts => "only the base has a violation",
                _ => isStart ? "the base does not start" : "only the base halts",
            },
            _ => "it ends differently",
        };
        return change switch
        {
            { IsViolation: true } => change.Trial.Candidate.Describe(change.Now),
            { Field: LifeOutcome.Missed } => $"{change.Subject} is not tested after {change.Item}: {change.Now}",
            { AddsToHarm: true } => $"more values are lost or exposed than on the base: {change.Item}",
            { Direction: Direction.Broken } => "a row that was changed on the disk is served or hidden",
            { Direction: Direction.New } => $"the base lacks {change.Item}",
            { Direction: Direction.Reworded } or { Direction: Direction.Changed, Forks: false } or { Old: "" } =>
                $"{title}: {change.Reported?.Item ?? change.Item}",
            _ => $"{title}: {words}, {input}",
        };
    }

    private static string Quote(LifeChange change, string text) => change switch
    {
        { Direction: Direction.Changed, Forks: false } => $"{change.Field}: {(text is "" ? Absent : text)}",
        { Request: { } name } => $"{name}: {text}",
        _ => text,
    };

    private static string ListViolations(LifeOutcome? side) =>
        string.Join("; ", side?[LifeOutcome.Violations].DefaultIfEmpty("none") ?? ["none"]);

    /// <summary>The log of a node that serves has only routine lines.</summary>
    private static bool IsExplainedByLogs(LifeChange change) =>
        change.IsViolation || !new StepCourse(change.Trial.Candidate).Runs;

    /// <summary>Quotes why the base's node exited, since the signature of an error leaves out most of it.</summary>
    private static IEnumerable<string> QuoteBase(LifeChange change) =>
        change is { IsViolation: false, Trial.Base: { HasExit: true } old }
            ? old.Evidence.Lines.Select(line => $"the base's {line}")
            : [];

    private static string NameNode(LifeChange change) => change.Trial.Candidate.Nodes is [var first, ..] nodes
        ? (change.Subject == LifeViolations.PeerStops ? first : nodes[^1]).Id
        : "the candidate";

    /// <summary>
    /// Returns a <c>repro</c> file. Its last step expects no such violation or, for a difference, the base's result.
    /// </summary>
    private static string FormatFile(LifeChange change)
    {
        var expected = new JsonObject
        {
            [change.Field] = change.IsViolation
                ? new JsonObject { [change.Subject] = null }
                : change.Trial.Base!.ToJson()[change.Field]?.DeepClone(),
        };
        var rows = change.Life.ListPrefixes().Select(life => $"{(life.Depth == 0 ? "START" : "STEP")} {life.LastStep}");
        var pattern = expected.ToJsonString().Replace("$", @"\u0024", StringComparison.Ordinal);
        return $"rounds 3\nprotocol admin\n{string.Join('\n', rows)}\n  => {pattern}\n";
    }
}
