using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Explanations.Damage;
using Elastickv.Jepsen.Checker.Explanations.Steps;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// The evidence that a known issue explains: one item of its <c>explains</c>. An explanation corrects operations or
/// excuses findings, within its trigger and bounds. <see cref="SecondCheck"/> then checks what is left.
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
public abstract record IssueExplanation
{
    /// <summary>Whether it also applies in runs that avoid its issue, because only a part can be avoided.</summary>
    public bool EvenIfAvoided { get; init; }

    /// <summary>The triggers that it names, nested ones too.</summary>
    internal virtual IEnumerable<IssueTrigger> Triggers => [];

    internal abstract ExplanationStage Stage { get; }

    /// <summary>Itself, and what it does in other stages.</summary>
    internal virtual IEnumerable<IssueExplanation> Parts => [this];

    /// <summary>Whether it gives failed requests a reason, which they need even if they are no violation.</summary>
    internal virtual bool ExplainsFailures => false;

    /// <summary>
    /// Rejects parameters with which it would explain everything or, through a misspelt name, nothing.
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

    /// <summary>Accepts wrong steps by their names, with what follows on the keys that they damaged.</summary>
    internal static void AcceptSteps(ExplanationContext context, Predicate<string> accepts)
    {
        var (steps, keys) = (StepAnalysis.Of(context.Evidence), DamagedKeys.Of(context.Evidence));
        context.Excuse(finding => finding.Step is { } step && accepts(step));
        keys.Apply(context, accepts);
        StruckKeys.ExcuseErrors(
            context, attempt => steps.MetDamage(attempt, accepts) || keys.MetDamage(attempt, accepts));
    }

    /// <inheritdoc cref="LogProofs.FindNewRoutes"/>
    internal static IEnumerable<TriggerWindow> FindNewRoutes(RunEvidence evidence) => LogProofs.FindNewRoutes(evidence);

    /// <summary>Whether a diagnosis names a race that the Raft log proves.</summary>
    internal static bool IsRace(string? diagnosis) =>
        Array.Exists(Enum.GetValues<RaceReason>(), reason => StepEffects.Of(reason) == diagnosis);

    /// <inheritdoc cref="Validate" path="/exception"/>
    internal virtual void CheckParameters()
    {
    }

    /// <summary>Whether it may excuse a violation that no correction of the history would remove.</summary>
    internal virtual bool MayExcuse(Finding finding) => Stage == ExplanationStage.Excuse;

    internal abstract void Apply(ExplanationContext context);
}
