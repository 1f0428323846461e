using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>Gives a run's cause the parts of a failure. It reads only the verdict, since a merge has no runs.</summary>
internal static class CauseProof
{
    public static ReportItem Describe(Cause cause) => ReportItem.Problem(Verdict.Invalid, ShortText.Of(cause.What)) with
    {
        Urgency = CauseIdentity.IsCovered(cause) ? Urgency.Expected : Rank(HarmOrder.HarmOf(cause, [])),
        Steps = cause.After is { } after ? [$"after {ShortText.Of(after)}"] : [],
        Contrast = new(cause.Expected, ShortText.Of(cause.Proof ?? cause.First.Message)),
        Evidence = [.. ListEvidence(cause).Select(ShortText.Of)],
        WrongCommands = FindWrongCommand(cause) is { } command ? [command] : [],
    };

    public static Urgency Rank(Harm harm) => harm switch
    {
        Harm.LosesData or Harm.ExposesData => Urgency.Data,
        Harm.StopsNodes => Urgency.Outage,
        _ => Urgency.Reply,
    };

    private static IEnumerable<string> ListEvidence(Cause cause)
    {
        var nodes = cause.Nodes.IsEmpty && cause.First.Node is { } node ? [node] : cause.Nodes;
        if (CauseDigest.List("node", nodes) is { } where)
            yield return $"where: {where}{(CauseDigest.List("key", cause.Keys) is { } keys ? $"; {keys}" : "")}";
        if (CauseDigest.Locate(cause.First) is { } file)
            yield return $"file: {file}";
        if (!cause.First.Frames.IsEmpty)
            yield return $"stack: {string.Join(" < ", cause.First.Frames)}";
    }

    /// <summary>
    /// Returns the command that a protocol's model rejected, with which the finding's subject begins. Null for a listed
    /// bug, which keeps its own item.
    /// </summary>
    private static string? FindWrongCommand(Cause cause) =>
        cause is { Known: null, Unfixed.IsEmpty: true }
        && (cause.Mechanism == "not-linearizable"
            || cause.Mechanism.EndsWith("-incompatible", StringComparison.Ordinal))
        && cause.First.Subject?.Split(' ')[0] is [>= 'A' and <= 'Z', _, _, ..] command
            ? command
            : null;
}
