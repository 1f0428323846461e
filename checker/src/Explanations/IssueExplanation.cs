using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// A rule in a known issue's <c>explains</c> list. It claims the failed requests or the findings that the issue
/// caused, within the rule's trigger and limits. <see cref="SecondCheck"/> then checks what is still unexplained.
/// </summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "kind")]
[JsonDerivedType(typeof(FindingsExplanation), "findings")]
[JsonDerivedType(typeof(NodeDownExplanation), "node-down")]
[JsonDerivedType(typeof(MissingKeysExplanation), "missing-keys")]
[JsonDerivedType(typeof(FailuresExplanation), "failures")]
[JsonDerivedType(typeof(LawfulErrorExplanation), "lawful-error")]
[JsonDerivedType(typeof(ReplayedBootstrapExplanation), "replayed-bootstrap")]
internal abstract record IssueExplanation
{
    /// <summary>
    /// Whether the rule also applies in runs that avoid the issue, because it can be avoided only partly.
    /// </summary>
    public bool EvenIfAvoided { get; init; }

    /// <summary>All triggers of this rule, including nested ones.</summary>
    internal virtual IEnumerable<IssueTrigger> Triggers => [];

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

    /// <inheritdoc cref="Validate" path="/exception"/>
    internal virtual void CheckParameters()
    {
    }

    /// <summary>
    /// Checks whether the rule might match a violation directly, rather than by explaining failed requests.
    /// </summary>
    internal virtual bool MayExcuse(Finding finding) => !ExplainsFailures;

    internal abstract void Apply(ExplanationContext context);
}
