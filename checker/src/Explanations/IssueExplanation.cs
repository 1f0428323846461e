using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Explanations.Races;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// The evidence that a known issue explains: one item of its <c>explains</c>. An explanation corrects operations or
/// excuses findings, within its trigger and bounds. <see cref="SecondCheck"/> then checks what is left.
/// </summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "kind")]
[JsonDerivedType(typeof(FindingsExplanation), "findings")]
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

    /// <summary>Names the mechanisms of new violations where a kind knows them, although no issue lists it.</summary>
    internal static CheckResult Diagnose(RunEvidence evidence, CheckResult result) =>
        RaceAnalysis.Diagnose(evidence, result);

    /// <inheritdoc cref="Validate" path="/exception"/>
    internal virtual void CheckParameters()
    {
    }

    /// <summary>Whether it may excuse a violation that no correction of the history would remove.</summary>
    internal virtual bool MayExcuse(Finding finding) => Stage == ExplanationStage.Excuse;

    internal abstract void Apply(ExplanationContext context);
}
