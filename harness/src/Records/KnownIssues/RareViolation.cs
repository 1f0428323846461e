using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Replay;

namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>
/// A run's only new cause, if that is a single violation of consistency. It may be a rare effect of an open race.
/// </summary>
internal sealed record RareViolation(RunVerdict Run, Cause Cause)
{
    private static readonly OutcomePolicy Policy = new() { AcceptsKnown = true };

    /// <summary>Equal for violations of different runs that look like one bug.</summary>
    public string Identity => $"{Checker}: {CauseIdentity.Of(Cause).Key}";

    private string Checker => Cause.Parts[0].Checker;

    public static RareViolation? Find(RunVerdict run) =>
        Policy.Decide(run).NewCauses is
            [{ Violations: 1, Known: null, Unfixed: [], Consequences: [], Parts: [{ Truncated: false }] } only]
        && MechanismCatalogue.Of(only.First.Kind).Scope == MechanismScope.Key
            ? new(run, only)
            : null;

    /// <summary>Returns the lines that tell a user what to do with a violation that did not recur.</summary>
    public static ImmutableArray<string> Advise(SeenOnce seen, string folder) =>
    [
        seen.DescribeTriggers(),
        $"list: {ShellWords.Join(["elastickv-jepsen", "known-issue", folder, "--add-to", KnownIssueFile.Name])}",
    ];

    /// <summary>Checks whether another run of the plan made the same check, and found nothing new at all.</summary>
    public bool IsAbsentFrom(RunVerdict repeat) =>
        Policy.Decide(repeat) is { Verdict: not Verdict.Invalid, LastingDoubt: null } outcome
        && DecidedChecks.ListCheckers(repeat, outcome).Contains(Checker, StringComparer.Ordinal)
        && !ListDoubts(repeat).Except(ListDoubts(Run)).Any();

    /// <param name="accepts">Whether the project lets such a violation pass.</param>
    public SeenOnce Describe(IEnumerable<KnownIssue> open, History history, bool accepts)
    {
        ImmutableArray<string> triggered =
        [
            .. from issue in open
               where issue.AllHarms.Any(harm => harm is Harm.LosesData or Harm.WrongAnswer)
               where Run.Issues.Any(met => met.Id == issue.Id && met.Triggers > 0)
               select issue.Id,
        ];
        var replies = Cause.First.Operations.Where(at => at >= 0 && at < history.Count).Select(at => history[(int)at]);
        var isCovered = Quarantine.CanName(Checker) && QuarantinedChecks.CanCover(Cause.First, replies)
            && !CauseGravity.IsGrave(Cause);
        return new(triggered, accepts && isCovered && !triggered.IsEmpty);
    }

    private static IEnumerable<(string Kind, string? Subject)> ListDoubts(RunVerdict run) =>
        Policy.Decide(run).Undecided.SelectMany(check => check.Findings, (_, doubt) => (doubt.Kind, doubt.Subject));
}
