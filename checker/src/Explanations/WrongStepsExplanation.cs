using System.Collections.Immutable;
using System.IO.Enumeration;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// Accepts the steps of some names. Checking goes on from the rows that such a step stored, so it hides no other.
/// </summary>
internal sealed record WrongStepsExplanation : IssueExplanation
{
    /// <summary>The effect that no name accepts.</summary>
    internal const string Invented = "a value appears that no row held";

    private const string AnyRequest = "many kinds of request";

    /// <summary>The names, as the causes have them. They may contain <c>*</c>.</summary>
    public ImmutableArray<string> Steps { get; init; } = [];

    internal override ExplanationStage Stage => ExplanationStage.Search;

    /// <summary>The name that stands for all steps with the effect of this one.</summary>
    internal static string Generalize(string step) =>
        step.Split(": ", 2) is [_, var effect] ? $"{AnyRequest}: {effect}" : step;

    internal static bool CanAccept(string step) => !step.EndsWith(Invented, StringComparison.Ordinal);

    internal override void CheckParameters()
    {
        Parameters.Require(
            !Steps.IsDefaultOrEmpty, "wrong steps need \"steps\": draft them with the command known-issue");
        Parameters.CheckTexts(Steps, "steps");
        Parameters.Require(
            Steps.All(step => step.Any(char.IsLetter)), "\"steps\" matches every step: make it specific");
    }

    internal override void Apply(ExplanationContext context) => AcceptSteps(context, step => CanAccept(step)
        && Steps.Any(
            name => name == Generalize(step) || FileSystemName.MatchesSimpleExpression(name, step, ignoreCase: false)));
}
