using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Outcomes;

/// <summary>
/// Finds the checks that have no result because of an accepted bug. An outage explains why expected events did not
/// happen. Failed requests explain only why clients were not served. No bug excuses unreadable evidence, checker limits
/// or suite errors.
/// </summary>
/// <param name="causes">The bugs that are proven to have shown in the run.</param>
internal sealed class PreventedChecks(IEnumerable<Cause> causes)
{
    /// <summary>How long a node may take from its fatal error to a recorded stop, in nanoseconds.</summary>
    private const long StopDelay = 10_000_000_000;

    private readonly List<Cause> _causes = [.. causes];

    /// <summary>
    /// Checks whether a node stopped with a known issue's error, but no disk capture confirms that issue as the cause.
    /// </summary>
    public static bool IsUnprovenStop(Finding doubt) =>
        doubt.Is(CoverageKinds.MostlyExcused) && doubt is { Issue: null, Node: not null };

    public bool Contains(CheckResult undecided) => !undecided.Findings.IsEmpty && undecided.Findings.All(IsPrevented);

    private static bool Explains(Cause cause, Finding doubt)
    {
        string[] kinds =
        [
            cause.Mechanism, cause.First.Kind, .. cause.Consequences,
            .. cause.Parts.Select(part => part.Mechanism),
        ];
        var disruption = kinds.Max(MechanismCatalogue.DisruptionOf);
        var followsOutage = disruption >= Disruption.Outage && !BeganAfter(cause, doubt);
        return KindCatalogue.Of(doubt.Kind).Lack switch
        {
            Lack.NotServed => disruption != Disruption.None,
            Lack.DidNotHappen => followsOutage,
            Lack.NotOnDisk => followsOutage && (doubt.Node is null || Touches(cause, doubt.Node)),
            _ => false,
        };
    }

    /// <summary>
    /// Checks whether <c>cause</c> is a node exit that clearly happened after the inconclusive finding. Stalls and
    /// halts do not count, since they may be noticed late. Nor does an exit of the finding's own node, whose damage may
    /// be older.
    /// </summary>
    private static bool BeganAfter(Cause cause, Finding doubt) =>
        MechanismCatalogue.DisruptionOf(cause.Mechanism) == Disruption.Stop
        && (doubt.Node is null || !Touches(cause, doubt.Node))
        && cause.Parts.Select(part => part.From).Append(cause.Time).Min() - StopDelay > doubt.Time;

    private static bool Touches(Cause cause, string node) =>
        cause.Nodes.Contains(node) || cause.Parts.Any(part => part.Nodes.Contains(node));

    // Older verdicts do not name the issue that excused a workload.
    public bool IsPrevented(Finding doubt) => doubt.Issue is not null
        || (doubt.Kind == CoverageKinds.MostlyExcused && !IsUnprovenStop(doubt))
        || _causes.Exists(cause => Explains(cause, doubt));
}
