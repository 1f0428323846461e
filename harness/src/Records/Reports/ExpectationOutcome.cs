using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Expectations;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <param name="Verdict">
/// The worst verdict of its checkers. <see cref="Status"/> also reflects whether it was tested.
/// </param>
/// <param name="Refuters">The checkers whose verdict was not valid.</param>
internal sealed record ExpectationOutcome(Expectation Expectation, Verdict Verdict, ImmutableArray<string> Refuters)
{
    /// <summary>Maps a checker to the counter that shows whether it had anything relevant to check.</summary>
    private static readonly Dictionary<string, string> Evidence = new(StringComparer.Ordinal)
    {
        [CoverageChecker.Title] = "faults",
        ["compaction"] = "replicas",
        ["envelopes"] = "sealed-rows",
        ["expiry"] = "seen-ended",
        ["nonces"] = "nonces",
        ["sidecars"] = "sidecars",
        ["writer-registry"] = "registry-rows",
    };

    /// <summary>The checkers that had nothing to check, leaving part of the expectation unverified.</summary>
    internal ImmutableArray<string> Idle { get; init; } = [];

    /// <summary>The expectation's prerequisites that the run did not test.</summary>
    public ImmutableArray<Untested> NotTested { get; init; } = [];

    public ExpectationStatus Status =>
        Verdict == Verdict.Invalid ? ExpectationStatus.Violated
        : NotTested.Any(untested => untested.Reason is UntestedReason.Unsupported or UntestedReason.Unavailable)
            ? ExpectationStatus.Unsupported
        : Verdict == Verdict.Unknown || !NotTested.IsEmpty ? ExpectationStatus.NotReached
        : Idle.IsEmpty ? ExpectationStatus.Held
        : ExpectationStatus.NotExercised;

    /// <summary>The status as JUnit files spell it.</summary>
    public string StatusName => Status switch
    {
        ExpectationStatus.Held => "held",
        ExpectationStatus.Violated => "violated",
        ExpectationStatus.Unsupported => "unsupported",
        ExpectationStatus.NotExercised => "not exercised",
        _ => "not reached",
    };

    internal string Label => Status switch
    {
        ExpectationStatus.Held or ExpectationStatus.Violated => StatusName,
        ExpectationStatus.NotReached when NotTested.IsEmpty => "unknown",
        _ => "not tested",
    };

    /// <summary>The explanation shown with <see cref="Label"/>; empty if the expectation held.</summary>
    internal string Why => Status switch
    {
        ExpectationStatus.NotExercised => $"nothing to check: {string.Join(", ", Reasons)}",
        not ExpectationStatus.Violated when !NotTested.IsEmpty => string.Join(
            ", ",
            NotTested.Select(item => $"{item.Name}: {UntestedSection.Word(item.Reason)}")
                .Distinct(StringComparer.Ordinal)),
        _ => string.Join(", ", Reasons),
    };

    /// <summary>The names of the checkers or untested items that account for the status.</summary>
    public ImmutableArray<string> Reasons =>
        Status == ExpectationStatus.NotExercised ? Idle
        : Verdict == Verdict.Invalid || NotTested.IsEmpty ? Refuters
        : [.. NotTested.Select(untested => untested.Name).Distinct(StringComparer.Ordinal)];

    /// <summary>
    /// Evaluates a scenario's expectations, skipping those whose checkers did not run. A checker's result goes to the
    /// first expectation that names the checker. Scenario-specific expectations also require every planned fault, step
    /// and wait to have happened.
    /// </summary>
    public static ImmutableArray<ExpectationOutcome> Of(ScenarioCard scenario, RunVerdict verdict)
    {
        var waiting = verdict.Results.ToList();
        var ofPlan = waiting.Where(result => result.Checker is CoverageChecker.Title or RolloutChecker.Title).SelectMany(Gaps).ToList();
        var outcomes = ImmutableArray.CreateBuilder<ExpectationOutcome>();
        foreach (var expectation in scenario.Expectations)
        {
            var speakers = waiting.FindAll(result => expectation.Checkers.Contains(result.Checker));
            waiting.RemoveAll(speakers.Contains);
            if (speakers.Count == 0)
                continue;
            if (!expectation.Checkers.Any(name => name is "linearizable" or "durable" or "replicas"))
                speakers = speakers.ConvertAll(result => SplitAnomalies(result, outcomes));
            var isOwn = !expectation.IsCommon();
            var gaps = speakers.SelectMany(Gaps)
                .Concat(isOwn ? ofPlan : [])
                .Concat(verdict.NotTested.Where(untested => untested.Name == expectation.Needs));
            var refuters = speakers.Where(result => result.Verdict != Verdict.Valid).Select(result => result.Checker);

            // A common expectation has a clause for each checker. A scenario lists any that might refute its own.
            var idle = isOwn && !speakers.TrueForAll(IsIdle) ? [] : speakers.FindAll(IsIdle);
            outcomes.Add(new ExpectationOutcome(expectation, speakers.Max(result => result.Verdict), [.. refuters])
            {
                NotTested = [.. gaps.Distinct()],
                Idle = [.. idle.Select(result => result.Checker)],
            });
        }

        return outcomes.ToImmutable();
    }

    /// <summary>
    /// Moves the envelope checker's lost and repeated writes into separate outcomes, since they violate no encryption
    /// expectation.
    /// </summary>
    private static CheckResult SplitAnomalies(CheckResult result, ImmutableArray<ExpectationOutcome>.Builder outcomes)
    {
        if (result.Checker is not "envelopes" || !result.Violations.Any(IsAnomaly))
            return result;
        outcomes.AddRange(result.Violations.Where(IsAnomaly).Select(one => MechanismCatalogue.Of(one.Kind).Expected!)
            .Distinct(StringComparer.Ordinal)
            .Select(rule => new Expectation($"{char.ToUpperInvariant(rule[0])}{rule[1..]}.", [result.Checker]))
            .Select(rule => new ExpectationOutcome(rule, Verdict.Invalid, rule.Checkers)));
        var rest = result.Findings.RemoveAll(IsAnomaly);
        var verdict = rest.Any(one => !one.IsDoubt) ? Verdict.Invalid : rest.IsEmpty ? Verdict.Valid : Verdict.Unknown;
        return result with { Findings = rest, Verdict = verdict };

        static bool IsAnomaly(Finding finding) =>
            MechanismCatalogue.Of(finding.Kind) is { Scope: MechanismScope.Key, Expected: not null };
    }

    private static bool IsIdle(CheckResult result) => Evidence.TryGetValue(result.Checker, out var counter)
        ? result.Looked.GetValueOrDefault(counter) == 0
        : !result.Looked.IsEmpty && result.Looked.Values.All(count => count == 0);

    /// <summary>
    /// Returns what a checker left untested. Omits items that do not apply, and known-issue exclusions that removed no
    /// planned fault.
    /// </summary>
    private static IEnumerable<Untested> Gaps(CheckResult result) => result.NotTested.Where(untested => untested.Reason switch
    {
        UntestedReason.NotApplicable => false,
        UntestedReason.Avoided when result.Checker == CoverageChecker.Title =>
            result.Looked.ContainsKey(CoverageChecker.AvoidedCount(untested.Name)),
        _ => true,
    });
}
