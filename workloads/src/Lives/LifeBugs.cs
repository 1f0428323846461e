using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>
/// Matches lifecycle test violations to known bugs, and recognizes outcomes that changed because a bug was fixed.
/// </summary>
/// <param name="Open">The bugs that the candidate is expected to have.</param>
/// <param name="Closed">The bugs that are marked as fixed.</param>
internal sealed record LifeBugs(IReadOnlyList<KnownIssue> Open, IReadOnlyList<KnownIssue> Closed)
{
    /// <summary>
    /// The bugs seen in the base build but not the candidate. Tests that trigger them may have different outcomes.
    /// </summary>
    public ImmutableArray<KnownIssue> Gone { get; init; } = [];

    /// <summary>
    /// Returns the first known issue that this step sequence triggers and that explains the violation.
    /// </summary>
    public static KnownIssue? Find(IEnumerable<KnownIssue> issues, Life life, string violation)
    {
        var text = life.FormatForTriggers();
        return issues.FirstOrDefault(
            issue => issue.Lives.Any(rule => rule.Covers(violation) && rule.IsTriggeredBy(text)));
    }

    /// <exception cref="MalformedInputException">An entry's lives are wrong.</exception>
    public static void Validate(IEnumerable<KnownIssue> issues, string source)
    {
        foreach (var (issue, rule) in issues.SelectMany(issue => issue.Lives, (issue, rule) => (issue, rule)))
        {
            try
            {
                if (rule?.Trigger is null || UserPatterns.MatchesAnything(rule.Trigger))
                    throw new FormatException("the trigger matches every life: name the steps that provoke the bug");
                if (rule.Shows.Any(violation => LifeViolations.Rank(violation ?? "") < 0))
                    throw new FormatException($"a violation is unknown: use {string.Join(", ", ListKinds())}");
                if (!rule.Shortest.All(life => rule.IsTriggeredBy(Life.Parse(life ?? "").FormatForTriggers())))
                    throw new FormatException("the trigger does not match a shortest life: correct one of them");
            }
            catch (Exception error) when (error is FormatException or ArgumentException or NotSupportedException)
            {
                throw new MalformedInputException(source, 0, $"in the lives of {issue.Id}, {error.Message}", error);
            }
        }

        static IEnumerable<string> ListKinds() => LifeViolations.All.Select(one => one.Kind);
    }

    public static IEnumerable<Life> ListShortest(IEnumerable<KnownIssue> issues) =>
        issues.SelectMany(issue => issue.Lives).SelectMany(rule => rule.Shortest).Select(Life.Parse);

    public IEnumerable<KnownIssue> ListTriggered(Life life) =>
        Closed.Concat(Open).Where(issue => issue.Lives.Any(rule => rule.IsTriggeredBy(life.FormatForTriggers())));

    /// <summary>Checks whether the entry of a fixed bug names a changed fact as corrected.</summary>
    public bool IsCorrected(LifeChange change) => change is { IsAdded: true, Trial: { Base: { } old } trial }
        && Closed.SelectMany(issue => issue.Corrects).Any(one => one.AppliesAfter(trial.Life.FormatForTriggers())
            && old[change.Field].Any(fact => one.Describes(change.Field, fact, change.Fact)));

    /// <summary>
    /// Checks whether a bug fix explains a changed test outcome. The test must trigger the bug. If only the base
    /// build exits, that exit must be the bug's own. If both do, a new guard may precede an old one. A crash
    /// is not a guard.
    /// </summary>
    public bool IsOutcomeOfFix(LifeTrial trial) => !trial.HasNewCrashOnDamage
        && Gone.SelectMany(issue => issue.Lives).Any(rule =>
            rule.IsTriggeredBy(trial.Life.FormatForTriggers())
            && (trial is not { Base.Exit: { } exit, Candidate.Exit: null }
                || rule.Covers($"{LifeViolations.Stops}: {exit}")));
}
