using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>Gives a run's cause the parts of a failure. It reads only the verdict, since a merge has no runs.</summary>
internal static class CauseProof
{
    /// <summary>The most characters of a proof in a page. A node's message can be of any length.</summary>
    private const int MaxWhole = 10_000;

    public static ReportItem Describe(Cause cause) => ReportItem.Problem(Verdict.Invalid, ShortText.Of(cause.What)) with
    {
        Urgency = CauseIdentity.IsCovered(cause) ? Urgency.Expected : Rank(HarmOrder.HarmOf(cause, [])),
        Steps = cause.After is { } after ? [$"after {ShortText.Of(after)}"] : [],
        Contrast = Compare(cause.Expected, cause.Proof ?? cause.First.Message),
        Evidence = [.. ListEvidence(cause).Select(ShortText.Of)],
        WrongCommands = FindWrongCommand(cause) is { } command ? [command] : [],
    };

    public static Urgency Rank(Harm harm) => harm switch
    {
        Harm.LosesData or Harm.ExposesData => Urgency.Data,
        Harm.StopsNodes => Urgency.Outage,
        _ => Urgency.Reply,
    };

    private static Contrast Compare(string? expected, string proof)
    {
        var (brief, whole) = (ShortText.OfProof(proof), TextLayout.Clip(proof, MaxWhole));
        return new(expected, brief) { Whole = whole.Length > brief.Length ? whole : null };
    }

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
