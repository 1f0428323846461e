using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Launch.KnownIssues;

/// <summary>The known issues selected for a run, and whether they are tolerated.</summary>
/// <param name="Listed">Every entry in the order of the lists, the fixed ones too.</param>
/// <param name="Accepts">Whether a run that shows only known issues can pass.</param>
internal sealed record KnownIssueChoice(ImmutableArray<KnownIssue> Listed, bool Accepts)
{
    public static readonly KnownIssueChoice Nothing = new([], Accepts: false);

    /// <summary>The <c>--known-issues</c> values, with file paths made absolute.</summary>
    public ImmutableArray<string> Sources { get; init; } = [];

    /// <summary>The ids that are marked as fixed, by their entries or with <c>--drop-known</c>.</summary>
    public ImmutableArray<string> Dropped { get; init; } =
        [.. Listed.Where(issue => issue.IsFixed).Select(issue => issue.Id)];

    /// <summary>The known issues that are not fixed.</summary>
    public ImmutableArray<KnownIssue> Issues => Listed.RemoveAll(issue => Dropped.Contains(issue.Id));

    /// <summary>The bugs that are marked as fixed. They are neither avoided nor accepted, but still tested.</summary>
    public ImmutableArray<KnownIssue> Fixed =>
        Listed.RemoveAll(issue => !issue.IsBug || !Dropped.Contains(issue.Id)).AddRange(Reproductions);

    /// <summary>
    /// The project's own reproduction files, treated as regression tests of <see cref="Fixed"/> bugs.
    /// </summary>
    public ImmutableArray<KnownIssue> Reproductions { get; init; } = [];

    /// <summary>The text of each file as it was read, since it may be edited while a campaign runs.</summary>
    public IReadOnlyDictionary<string, string> Texts { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>Whether this selection comes from the stored run's own lists, with no command-line override.</summary>
    public bool IsCarried { get; init; }

    /// <summary>
    /// The project's known-issue lists that supplement those stored with a run; null without a project.
    /// </summary>
    public ImmutableArray<string>? Later { get; init; }

    /// <summary>
    /// Confirms the bugs that are about to excuse something; null without a node. A base's runs ask the candidate's, so
    /// that both builds are checked with the same entries.
    /// </summary>
    public IBugTrials? Trials { get; init; }

    /// <summary>What the build had shown when the runs were planned.</summary>
    public Confirmations Confirmations { get; init; } = Confirmations.None;

    /// <summary>The open issues that plans may avoid.</summary>
    public ImmutableArray<KnownIssue> Confirmed => Issues.RemoveAll(issue => !Confirmations.Confirms(issue));

    /// <summary>The issues without the entries that only declare an error harmless.</summary>
    public ImmutableArray<KnownIssue> Bugs => Issues.RemoveAll(LawfulEntry.Is);

    /// <summary>The policy that decides a standalone run's outcome.</summary>
    public OutcomePolicy Policy => new() { AcceptsKnown = Accepts };

    public KnownIssueChoice WithReproductionsOf(KnownIssueChoice other) =>
        this with { Reproductions = other.Reproductions };

    /// <summary>Returns a copy with exactly these ids marked as fixed.</summary>
    public KnownIssueChoice WithFixed(IEnumerable<string> ids) =>
        this with { Dropped = [.. ids.Distinct(StringComparer.Ordinal)] };

    /// <summary>
    /// Returns the known-bug workarounds for a run. A bug's scenario omits the workarounds listed in the bug's
    /// <c>despite</c> field, even if the bug is fixed or unconfirmed.
    /// </summary>
    public ImmutableArray<Avoidance> FindAvoidances(RunSubject node, string? scenario) => KnownCauses.Avoidances(
        [.. Confirmed.UnionBy(Listed.Select(one => one with { Avoid = null }), one => one.Id, StringComparer.Ordinal)],
        node,
        scenario);

    public StoredRun ApplyTo(StoredRun run) =>
        run with { KnownIssues = Issues, ListedIssues = Listed, AcceptsKnown = Accepts };

    /// <summary>Adds the options to what a run records, so that its replay command has them.</summary>
    public RunSubject RecordIn(RunSubject subject) => subject with
    {
        KnownIssues = Sources.FirstOrDefault(),
        MoreKnownIssues = [.. Sources.Skip(1)],
        DroppedKnownIssues = Dropped.RemoveAll(id => Listed.Any(issue => issue.Id == id && issue.IsFixed)),
        AcceptsKnown = Accepts,
    };

    /// <summary>
    /// Updates a stored verdict that cannot be rechecked, so that only the currently selected known issues excuse its
    /// findings.
    /// </summary>
    public RunVerdict Narrow(RunVerdict stored)
    {
        var causes = stored.Causes.Select(cause => Issues.Any(issue => IssueReference.Names(cause.Known, issue))
            ? cause
            : cause with { Known = null, NotAccepted = [] });
        ImmutableArray<Finding> doubts =
        [
            .. from used in stored.Issues
               where !used.Excused.IsEmpty && Issues.All(issue => issue.Id != used.Id)
               select new Finding(EvidenceKinds.NoDisk, $"{used.Id} excused a part of this run") { IsDoubt = true },
        ];
        var open = new CheckResult("excused", Verdict.Unknown, doubts, ImmutableSortedDictionary<string, long>.Empty);
        return stored with
        {
            Causes = [.. causes],
            Remaining = doubts.IsEmpty ? stored.Remaining : OutcomePolicy.Remaining(stored).Add(open),
        };
    }

    /// <summary>Returns the verdict after applying known issues, which determines the exit code.</summary>
    public Verdict Of(RunVerdict verdict) => Policy.Decide(verdict).Verdict;
}
