using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Outcomes;

/// <summary>
/// Recognizes the checks that accepted bugs prevented. A bug that takes nodes out of service explains why something did
/// not happen. No bug explains evidence that cannot be read, a limit of a checker or a failure of the suite.
/// </summary>
/// <param name="causes">The bugs that are proven to have shown in the run.</param>
internal sealed class PreventedChecks(IEnumerable<Cause> causes)
{
    /// <summary>The mechanisms by which a node stops serving or following its cluster.</summary>
    private static readonly ImmutableHashSet<string> Outages =
    [
        Cause.NodeDown, Cause.NodeHalted, "node-died", "node-refused", "not-serving", "unavailable", "keeps-failing",
        "replica-stalled", "needs-one-leader", "keys-missed", "started-in-spite",
    ];

    private static readonly ImmutableHashSet<string> DidNotHappen =
    [
        // The plan did not go on.
        "step-not-done", "fault-not-reached", "fault-dropped", "refusal-not-reached", "no-control", "overlap-missed",
        "plan-ended", "probe-not-reached", PlanStuck.Name, WaitExpired.Name, QuietPeriodSkipped.Name,
        "too-few-checkpoints", "collector-not-reached",

        // Clients were not served.
        "not-reached", "setup-failed", "not-read", "no-final-reads", "not-drained", "not-tried", "not-restored",
        "no-reads", "no-writes", "few-reads", "few-writes", "no-keys",

        // A disk did not get what the check looks for.
        "not-at-rest", "not-caught-up", "registry-late", "nothing-compared", "rotation-without-effect",
    ];

    /// <summary>What a disk lacks. On a node that the bug did not touch, it has another reason.</summary>
    private static readonly ImmutableHashSet<string> NotOnDisk =
        ["control-dark", "nothing-read", "part-missing", "key-not-known", "no-sidecar"];

    private readonly List<Cause> _outages = [.. causes.Where(IsOutage)];

    public bool Contains(CheckResult undecided) => !undecided.Findings.IsEmpty && undecided.Findings.All(IsPrevented);

    private static bool IsOutage(Cause cause) => cause.Parts.Select(part => part.Signature.Split(':')[0])
        .Concat(cause.Consequences)
        .Append(cause.Mechanism)
        .Any(Outages.Contains);

    private static bool Touches(Cause cause, string node) =>
        cause.Nodes.Contains(node) || cause.Parts.Any(part => part.Nodes.Contains(node));

    // Older verdicts do not name the issue that excused a workload.
    private bool IsPrevented(Finding doubt) => doubt.Issue is not null || doubt.Kind == DecidedChecks.MostlyExcused
        || _outages.Exists(cause => DidNotHappen.Contains(doubt.Kind)
            || (NotOnDisk.Contains(doubt.Kind) && (doubt.Node is null || Touches(cause, doubt.Node))));
}
