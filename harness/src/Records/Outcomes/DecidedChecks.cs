using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Outcomes;

/// <summary>The checks that were conclusive in at least one of a campaign's runs, on one kind of cluster.</summary>
/// <param name="Checkers">The checkers that came to a result.</param>
/// <param name="Subjects">The rollout steps and workloads that were tested.</param>
internal sealed record DecidedChecks(ImmutableHashSet<string> Checkers, ImmutableHashSet<string> Subjects)
{
    public static DecidedChecks None { get; } = new([], []);

    /// <summary>Whether checks that a known bug prevented in every run may be reported as not tested.</summary>
    public bool AllowsGaps { get; init; }

    /// <summary>The checkers that came to a result in one run.</summary>
    public static IEnumerable<string> ListCheckers(RunVerdict verdict, RunOutcome outcome) =>
        OutcomePolicy.Remaining(verdict)
            .Where(result => !result.Looked.ContainsKey("skipped"))
            .Select(result => result.Checker)
            .Except(outcome.Undecided.Select(check => check.Checker), StringComparer.Ordinal);

    /// <summary>
    /// Returns the names of the checkers, steps or workloads that are inconclusive in this result and that no other run
    /// checked conclusively.
    /// </summary>
    public IEnumerable<string> FindMissing(CheckResult undecided) => undecided.Findings
        .Select(doubt => doubt switch
        {
            { Subject: Untested.Consistency } when doubt.Is(CoverageKinds.MostlyExcused) =>
                (Name: "linearizable", Decided: Checkers),
            { Subject: { } name } when KindCatalogue.Of(doubt.Kind).IsAboutSubject =>
                (Name: name, Decided: Subjects),
            _ => (Name: undecided.Checker, Decided: Checkers),
        })
        .Where(check => !check.Decided.Contains(check.Name))
        .Select(check => check.Name);
}
