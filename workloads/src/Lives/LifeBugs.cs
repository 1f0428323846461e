using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>
/// Matches violations of lives to known bugs, and recognizes outcomes that changed because a bug was fixed.
/// </summary>
/// <param name="Open">The bugs that the candidate is expected to have.</param>
/// <param name="Closed">The bugs that are marked as fixed.</param>
internal sealed record LifeBugs(IReadOnlyList<KnownIssue> Open, IReadOnlyList<KnownIssue> Closed)
{
    /// <summary>
    /// The bugs seen in the base build but not the candidate. Their entries say which outcomes may change.
    /// </summary>
    public ImmutableArray<KnownIssue> Gone { get; init; } = [];

    /// <summary>
    /// The bugs whose fixes may change outcomes. Without a shortest life, nothing can show that a bug is gone, so it is
    /// enough that it is recorded as fixed.
    /// </summary>
    private IEnumerable<KnownIssue> Fixed => Gone.Concat(Closed.Where(issue => !issue.HasShortestLives));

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

    /// <summary>Returns the fixed bug that explains why the base's node has exited in this life, or null.</summary>
    public KnownIssue? FindFixedExit(Life life, string exit) => Find(Fixed, life, $"{LifeViolations.Stops}: {exit}");

    /// <summary>Checks whether a fixed bug lists the text of an exit, in any life.</summary>
    public bool IsTextOfFixed(string exit) =>
        Fixed.SelectMany(issue => issue.Lives).Any(rule => rule.Covers($"{LifeViolations.Stops}: {exit}"));

    /// <summary>Returns the fixed bug whose <c>signs</c> or <c>corrects</c> name a changed fact, or null.</summary>
    /// <param name="old">The base's fact; empty if the fact is gained.</param>
    /// <param name="now">The candidate's fact; empty if the fact is lost.</param>
    public KnownIssue? FindCorrection(Life life, string field, string old, string now)
    {
        var steps = life.FormatForTriggers();
        return Fixed.FirstOrDefault(
                issue => issue.Lives.Any(rule => rule.Signs.Any(IsLost) && rule.IsTriggeredBy(steps)))
            ?? Gone.Concat(Closed).FirstOrDefault(issue => issue.Corrects.Any(one =>
                one.AppliesAfter(steps) && one.DescribesFact(field, old, now)));

        bool IsLost(string sign) => LifeViolations.Split(sign) is var (name, text) && name == field
            && old.Contains(text, StringComparison.Ordinal) && !now.Contains(text, StringComparison.Ordinal);
    }
}
