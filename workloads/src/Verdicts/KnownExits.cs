using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Workloads.Verdicts;

/// <summary>Matches a node's exit to the known issues, in the same way for answers and lives.</summary>
internal static class KnownExits
{
    /// <summary>Returns the id of the first issue that lists an exit, or null.</summary>
    public static string? Find(NodeError? exit, IEnumerable<KnownIssue> issues) =>
        exit is null ? null : issues.FirstOrDefault(issue => Matches(issue, exit))?.Id;

    /// <summary>
    /// Like <see cref="Find"/>, but without the evidence on the disk that a run needs. The text alone is enough only if
    /// the issue's lives list it too, since some patterns match every halt.
    /// </summary>
    public static string? FindSimilar(NodeError exit, IEnumerable<KnownIssue> issues) => issues.FirstOrDefault(
        issue => Matches(issue, exit) || (ListsInLives(issue, exit.Signature) && Resembles(issue, exit)))?.Id;

    public static string FormatSignature(NodeError exit) => Signatures.Join(Cause.NodeDown, exit.Signature);

    public static bool ListsInLives(KnownIssue issue, string exit) => issue.Lives.Any(rule =>
        rule.Covers($"{LifeViolations.Stops}: {exit}") || rule.Covers($"{LifeViolations.PeerStops}: {exit}"));

    /// <summary>Skips error patterns that need disk evidence, because they are too broad without it.</summary>
    private static bool Matches(KnownIssue issue, NodeError exit) => issue.Signature.Contains(FormatSignature(exit))
        || issue.Explanations.OfType<NodeDownExplanation>().Any(down => down.Lists(FormatSignature(exit))
            || (down is { Proof: StopProof.None, Error: { } error } && KnownIssue.Pattern(error).IsMatch(exit.Text)));

    /// <summary>Checks only the exit's message. Crashes never match.</summary>
    private static bool Resembles(KnownIssue issue, NodeError exit) => !exit.IsCrash
        && issue.Explanations.OfType<NodeDownExplanation>()
            .Any(down => down.Error is { } error && KnownIssue.Pattern(error).IsMatch(exit.Text));
}
