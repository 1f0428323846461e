using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Outcomes;

/// <summary>
/// Recognizes the checks that accepted bugs prevented. A bug that takes nodes out of service explains why something did
/// not happen. One that fails some requests explains only that clients were not served. No bug explains evidence that
/// cannot be read, a limit of a checker or a failure of the suite.
/// </summary>
/// <param name="causes">The bugs that are proven to have shown in the run.</param>
internal sealed class PreventedChecks(IEnumerable<Cause> causes)
{
    /// <summary>How long a node may take from its fatal error to a recorded stop, in nanoseconds.</summary>
    private const long StopDelay = 10_000_000_000;

    private static readonly ImmutableHashSet<string> Stops = [Cause.NodeDown, "node-died", "node-refused"];

    /// <summary>The mechanisms by which a node stops serving or following its cluster.</summary>
    private static readonly ImmutableHashSet<string> Outages =
    [
        .. Stops, Cause.NodeHalted, "not-serving", "writes-keep-failing", "replica-stalled", "needs-one-leader",
        "keys-missed", "started-in-spite",
    ];

    private static readonly ImmutableHashSet<string> FailedRequests = ["unavailable", "keeps-failing"];

    private static readonly ImmutableHashSet<string> NotServed =
    [
        "not-reached", "setup-failed", "not-read", "no-final-reads", "not-drained", "not-tried", "no-reads",
        "no-writes", "few-reads", "few-writes", "no-keys",
    ];

    private static readonly ImmutableHashSet<string> DidNotHappen =
    [
        // The plan did not go on.
        "step-not-done", "fault-not-reached", "fault-dropped", "refusal-not-reached", "no-control", "overlap-missed",
        "plan-ended", "probe-not-reached", PlanStuck.Name, WaitExpired.Name, QuietPeriodSkipped.Name,
        "too-few-checkpoints", "collector-not-reached", "not-restored",

        // A disk did not get what the check looks for.
        "not-at-rest", "not-caught-up", "registry-late", "nothing-compared", "rotation-without-effect",
    ];

    /// <summary>What a disk lacks. On a node that the bug did not touch, it has another reason.</summary>
    private static readonly ImmutableHashSet<string> NotOnDisk =
        ["control-dark", "nothing-read", "part-missing", "key-not-known", "no-sidecar"];

    private readonly List<Cause> _causes = [.. causes];

    /// <summary>Whether a node stopped with the error of a known issue, but no capture proves that issue.</summary>
    public static bool IsUnprovenStop(Finding doubt) => doubt is { Kind: DecidedChecks.MostlyExcused, Issue: null }
        && doubt.Subject?.StartsWith("the stop of ", StringComparison.Ordinal) == true;

    public bool Contains(CheckResult undecided) => !undecided.Findings.IsEmpty && undecided.Findings.All(IsPrevented);

    private static bool Explains(Cause cause, Finding doubt)
    {
        string[] kinds =
        [
            cause.Mechanism, cause.First.Kind, .. cause.Consequences,
            .. cause.Parts.Select(part => part.Signature.Split(':')[0]),
        ];
        if (NotServed.Contains(doubt.Kind))
            return Outages.Overlaps(kinds) || FailedRequests.Overlaps(kinds);
        return Outages.Overlaps(kinds) && !BeganAfter(cause, doubt) && (DidNotHappen.Contains(doubt.Kind)
            || (NotOnDisk.Contains(doubt.Kind) && (doubt.Node is null || Touches(cause, doubt.Node))));
    }

    /// <summary>
    /// Only a stop has a certain beginning: a stall or a halt may be noticed much later. On its own node, a stop can
    /// be the late sign of older damage, such as a missed registration.
    /// </summary>
    private static bool BeganAfter(Cause cause, Finding doubt) => Stops.Contains(cause.Mechanism)
        && (doubt.Node is null || !Touches(cause, doubt.Node))
        && cause.Parts.Select(part => part.From).Append(cause.Time).Min() - StopDelay > doubt.Time;

    private static bool Touches(Cause cause, string node) =>
        cause.Nodes.Contains(node) || cause.Parts.Any(part => part.Nodes.Contains(node));

    // Older verdicts do not name the issue that excused a workload.
    private bool IsPrevented(Finding doubt) => doubt.Issue is not null
        || (doubt.Kind == DecidedChecks.MostlyExcused && !IsUnprovenStop(doubt))
        || _causes.Exists(cause => Explains(cause, doubt));
}
