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
                if (!rule.Signs.All(sign => LifeOutcome.Fields.Contains(LifeViolations.Split(sign ?? "").Kind)))
                    throw new FormatException(
                        $"a sign names no field: begin it with {string.Join(", ", LifeOutcome.Fields)}");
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
    /// Checks whether an outcome shows a bug: by a violation, an exit or a sign that its entry lists.
    /// </summary>
    public static bool Shows(KnownIssue issue, Life life, LifeOutcome? outcome) => outcome is not null
        && issue.Lives.Any(rule => rule.IsTriggeredBy(life.FormatForTriggers())
            && (outcome[LifeOutcome.Violations].Any(rule.Covers) || CoversExit(rule, outcome)
                || rule.Signs.Select(LifeViolations.Split).Any(sign =>
                    outcome[sign.Kind].Any(fact => fact.Contains(sign.Detail, StringComparison.Ordinal)))));

    /// <summary>
    /// Checks whether a fix explains a changed outcome. The base must show the fixed bug in this step or an earlier
    /// one, unless the rule names no effect, or the candidate only refuses the damage that triggers the bug. A guard
    /// of the base must stay, but the exit of an undamaged or repaired node is no guard, and nor is a crash.
    /// </summary>
    /// <param name="earlier">The trials of this life's earlier steps.</param>
    public bool IsOutcomeOfFix(LifeTrial trial, params IEnumerable<LifeTrial> earlier)
    {
        var (life, old, now, _) = trial;
        var steps = earlier.Append(trial).ToList();
        var isGuard = life.IsDamaged && now.Exit is not null && (life.Step.IsStart || old?.Exit is not null);

        // Without a shortest life, a bug counts as gone in each life in which only the base shows it.
        var gone = Gone.Concat(Closed.Where(issue => !ListShortest([issue]).Any()
            && steps.Exists(one => Shows(issue, one.Life, one.Base) && !Shows(issue, one.Life, one.Candidate))));
        return !trial.HasNewCrashOnDamage && gone.Any(issue => issue.Lives
            .Where(rule => rule.IsTriggeredBy(life.FormatForTriggers()))
            .Any(rule => old?.Exit is not null && now.Exit is null
                ? !life.IsDamaged || CoversExit(rule, old)
                : (rule.Shows.IsEmpty ? rule.Signs.IsEmpty : isGuard)
                    || steps.Exists(one => Shows(issue, one.Life, one.Base))));
    }

    private static bool CoversExit(IssueLives rule, LifeOutcome outcome) =>
        outcome.Exit is { } exit && rule.Covers($"{LifeViolations.Stops}: {exit}");
}
