using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;

namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>Rejects known issues that would match everything, or, through a misspelt name, nothing.</summary>
internal static class KnownIssueValidator
{
    /// <summary>Two unrelated strings, used to detect patterns that match everything.</summary>
    private static readonly ImmutableArray<string> UnrelatedTexts = ["qz 0: xj.", "Vw 9, Kq"];

    /// <summary>Validates the issues' scenario, fault and step names, and their exclusion rules.</summary>
    /// <param name="source">Their file, for the message.</param>
    /// <param name="scenarios">The name of every scenario.</param>
    /// <exception cref="MalformedInputException">A name is unknown; the message lists the known ones.</exception>
    public static void CheckNames(
        ImmutableArray<KnownIssue> issues,
        string source,
        ImmutableArray<string> scenarios,
        ImmutableArray<Fault> faults)
    {
        foreach (var issue in issues)
        {
            if (issue.Scenario is { } scenario && !scenarios.Contains(scenario))
                throw Unknown(source, issue, "scenario", scenario, scenarios);
            if (issue.Reproduction?.MustPass.RemoveAll(scenarios.Contains) is [var missing, ..])
                throw Unknown(source, issue, "scenario", missing, scenarios);
            CheckExplanations(issue, source, trigger => trigger switch
            {
                TriggerEvent.Fault => [.. faults.Select(fault => fault.Name)],
                TriggerEvent.Step or TriggerEvent.FailedStep => RolloutAction.All,
                _ => [],
            });
            try
            {
                AvoidanceValidator.Validate(issue.Avoid ?? new Avoidance(), faults);
            }
            catch (PlanException exception)
            {
                throw new MalformedInputException(source, 0, $"in {issue.Id}, {exception.Message}", exception);
            }
        }
    }

    /// <exception cref="MalformedInputException">An entry cannot be used.</exception>
    internal static void CheckFields(ImmutableArray<KnownIssue> issues, string source)
    {
        if (issues.Any(issue => string.IsNullOrWhiteSpace(issue?.Id)))
            throw new MalformedInputException(source, 0, "has an entry that is null or has an empty id: complete or remove it");
        var ids = issues.Select(issue => issue.Id).ToList();
        foreach (var issue in issues)
        {
            Check(issue, source);
            if (issue.Despite.Except(ids, StringComparer.Ordinal).ToList() is [var other, ..])
                throw Unknown(source, issue, "issue", other, ids);
        }

        if (issues.GroupBy(issue => issue.Id, StringComparer.Ordinal).FirstOrDefault(same => same.Count() > 1) is { } twice)
            throw new MalformedInputException(source, 0, $"has {twice.Key} twice");
    }

    private static void Check(KnownIssue issue, string source)
    {
        if (issue.Signature.Concat(issue.Consequences).Concat(issue.Nodes).Any(string.IsNullOrWhiteSpace))
            throw new MalformedInputException(
                source,
                0,
                $"has an empty signature, consequence or node for {issue.Id}: complete or remove it");
        if (issue.IsFixed && string.IsNullOrWhiteSpace(issue.FixedIn))
            throw new MalformedInputException(source, 0, $"in {issue.Id}, \"fixed\" is empty: name the commit");
        if (issue.Tries < 1)
            throw new MalformedInputException(source, 0, $"in {issue.Id}, \"tries\" must be 1 or more");
        if (issue.Reproduction?.Runs < 1)
            throw new MalformedInputException(source, 0, $"in {issue.Id}, \"runs\" must be 1 or more");
        CheckExplanations(issue, source, _ => []);
        CheckCorrections(issue, source);
        _ = MatchesAnything(issue.After, issue, source);
        if (MatchesAnything(issue.Message, issue, source) && issue.Mechanism is null && issue.Signature.IsEmpty
            && issue.MatchesBySymptom)
        {
            var remedy = "give it a signature, a mechanism or a specific message, or it would match every cause";
            throw new MalformedInputException(source, 0, $"does not say what {issue.Id} looks like: {remedy}");
        }

        if (issue.Mechanism is { } mechanism && !CauseFinder.Mechanisms.Contains(mechanism))
            throw Unknown(source, issue, "mechanism", mechanism, CauseFinder.Mechanisms);
        var prefixes = CauseFinder.Mechanisms.Add(Cause.NodeDown);
        if (issue.Consequences.FirstOrDefault(name => !prefixes.Contains(name)) is { } consequence)
            throw Unknown(source, issue, "consequence", consequence, prefixes);
    }

    private static void CheckCorrections(KnownIssue issue, string source)
    {
        foreach (var reply in issue.Corrects)
        {
            _ = MatchesAnything(reply?.After, issue, source);
            _ = MatchesAnything(reply?.Request, issue, source);
            if (MatchesAnything(reply?.Old, issue, source) || MatchesAnything(reply?.New, issue, source))
            {
                throw new MalformedInputException(
                    source, 0, $"in {issue.Id}, \"corrects\" matches every reply: narrow \"old\" and \"new\"");
            }
        }
    }

    private static void CheckExplanations(
        KnownIssue issue, string source, Func<TriggerEvent, IReadOnlyCollection<string>> namesOf)
    {
        try
        {
            if (issue.Explanations.Any(explanation => explanation is null))
                throw new FormatException("an explanation is null: remove it");
            foreach (var explanation in issue.CompleteExplanations())
                explanation.Validate(namesOf);
            issue.Try?.Validate(namesOf);
            if (issue.Lacks.Any(string.IsNullOrWhiteSpace))
                throw new FormatException("\"lacks\" has an empty name: complete or remove it");
        }
        catch (FormatException exception)
        {
            throw new MalformedInputException(source, 0, $"in {issue.Id}, {exception.Message}", exception);
        }
    }

    private static bool MatchesAnything(string? pattern, KnownIssue issue, string source)
    {
        try
        {
            var regex = KnownIssue.Pattern(pattern ?? "");
            return UnrelatedTexts.All(regex.IsMatch);
        }
        catch (Exception exception) when (exception is ArgumentException or NotSupportedException)
        {
            throw new MalformedInputException(
                source,
                0,
                $"has a pattern for {issue.Id} that cannot be used: {exception.Message}",
                exception);
        }
    }

    private static MalformedInputException Unknown(string source, KnownIssue issue, string what, string name, IEnumerable<string> known) =>
        new(source, 0, $"{issue.Id} names the unknown {what} {name}; valid names are {string.Join(", ", known)}");
}
