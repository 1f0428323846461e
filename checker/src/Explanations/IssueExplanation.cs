using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Origins;
using Elastickv.Jepsen.Checker.Explanations.Damage;
using Elastickv.Jepsen.Checker.Explanations.Steps;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// A rule in a known issue's <c>explains</c> list. It corrects the operations or claims the findings that the issue
/// caused, within the rule's trigger and limits. <see cref="SecondCheck"/> then checks what is still unexplained.
/// </summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "kind")]
[JsonDerivedType(typeof(FindingsExplanation), "findings")]
[JsonDerivedType(typeof(WrongStepsExplanation), "wrong-steps")]
[JsonDerivedType(typeof(NodeDownExplanation), "node-down")]
[JsonDerivedType(typeof(MissingKeysExplanation), "missing-keys")]
[JsonDerivedType(typeof(StaleReadsExplanation), "stale-reads")]
[JsonDerivedType(typeof(FailuresExplanation), "failures")]
[JsonDerivedType(typeof(LawfulErrorExplanation), "lawful-error")]
[JsonDerivedType(typeof(LostUpdatesExplanation), "lost-updates")]
[JsonDerivedType(typeof(DroppedWritesExplanation), "dropped-writes")]
[JsonDerivedType(typeof(RepeatedWritesExplanation), "repeated-writes")]
[JsonDerivedType(typeof(SkippedEntriesExplanation), "skipped-entries")]
[JsonDerivedType(typeof(ReplayedBootstrapExplanation), "replayed-bootstrap")]
[JsonDerivedType(typeof(OrphanedLocksExplanation), "orphaned-locks")]
[JsonDerivedType(typeof(UncheckedReadsExplanation), "unchecked-reads")]
[JsonDerivedType(typeof(MissedWritesExplanation), "missed-writes")]
[JsonDerivedType(typeof(DestroyedObjectsExplanation), "destroyed-objects")]
internal abstract record IssueExplanation
{
    /// <summary>
    /// Whether the rule also applies in runs that avoid the issue, because it can be avoided only partly.
    /// </summary>
    public bool EvenIfAvoided { get; init; }

    /// <summary>All triggers of this rule, including nested ones.</summary>
    internal virtual IEnumerable<IssueTrigger> Triggers => [];

    internal abstract ExplanationStage Stage { get; }

    /// <summary>This rule and any sub-rules that run in other stages.</summary>
    internal virtual IEnumerable<IssueExplanation> Parts => [this];

    /// <summary>Whether the rule classifies failed requests, and so must run even when there is no violation.</summary>
    internal virtual bool ExplainsFailures => false;

    /// <summary>
    /// Rejects parameters that would make the rule match everything or, through a misspelled name, nothing.
    /// </summary>
    /// <param name="namesOf">The names that an event can have; empty where they are not known.</param>
    /// <exception cref="FormatException">A parameter is wrong; the message has the remedy.</exception>
    public void Validate(Func<TriggerEvent, IReadOnlyCollection<string>> namesOf)
    {
        CheckParameters();
        foreach (var trigger in Triggers)
            trigger.Validate(namesOf);
    }

    /// <inheritdoc cref="StepAnalysis"/>
    internal static CheckResult BlameSteps(RunEvidence evidence, CheckResult result, Predicate<Finding> isExcused) =>
        StepAnalysis.Covers(result)
            ? StepAnalysis.Of(evidence).Apply(result, isExcused)
            : DamagedKeys.Of(evidence).Diagnose(result, isExcused);

    /// <summary>
    /// Blames the known issue for wrongly executed requests whose diagnosis satisfies <c>accepts</c>. Also blames it
    /// for later errors on the keys that those requests damaged.
    /// </summary>
    internal static void AcceptSteps(ExplanationContext context, int? atMost, Predicate<string> accepts)
    {
        var (steps, keys) = (StepAnalysis.Of(context.Evidence), DamagedKeys.Of(context.Evidence));
        context.Excuse(finding => finding.Step is { } step && accepts(step), atMost);
        keys.Apply(context, accepts);
        DamagedKeyErrors.ExcuseErrors(
            context, attempt => steps.MetDamage(attempt, accepts) || keys.MetDamage(attempt, accepts));
        var attempts = context.Evidence.Attempts;
        var cutShort = attempts.Where(one => one.AnsweredSteps > 0 && steps.MissedTable(one, accepts));
        context.Count(cutShort.Count(context.History.ExcuseFailure), attempts.Count, "requests");
    }

    /// <inheritdoc cref="LogProofs.FindNewRoutes"/>
    internal static IEnumerable<TriggerWindow> FindNewRoutes(RunEvidence evidence) => LogProofs.FindNewRoutes(evidence);

    /// <summary>Whether a diagnosis names a race that the Raft log proves.</summary>
    internal static bool IsRace(string? diagnosis) =>
        Array.Exists(Enum.GetValues<RaceReason>(), reason => StepEffects.Of(reason) == diagnosis);

    /// <summary>Whether a diagnosis says that an acknowledged write, or a part of it, was not stored.</summary>
    internal static bool IsLostWrite(string diagnosis) =>
        Enum.GetValues<DropReason>().Select(StepEffects.Of).Append(StepEffects.NothingStored)
            .Append(OriginProcedure.MissingIncrement)
            .Any(effect => diagnosis.EndsWith(effect, StringComparison.Ordinal));

    /// <inheritdoc cref="Validate" path="/exception"/>
    internal virtual void CheckParameters()
    {
    }

    /// <summary>
    /// Checks whether the rule might match a violation directly, rather than by correcting the history.
    /// </summary>
    internal virtual bool MayExcuse(Finding finding) => Stage == ExplanationStage.Excuse;

    internal abstract void Apply(ExplanationContext context);
}
