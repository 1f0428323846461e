using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>Adds a reworded error to the lawful ones. It is then allowed only where its meaning is.</summary>
/// <param name="Error">A regular expression for the node's error.</param>
internal sealed record LawfulErrorExplanation(
    string Error, [property: JsonConverter(typeof(KebabCaseEnum<ErrorMeaning>))] ErrorMeaning Means) : IssueExplanation
{
    internal override ExplanationStage Stage => ExplanationStage.Excuse;

    /// <summary>Its row for <see cref="RunRecord.LawfulErrors"/>.</summary>
    internal (ErrorMeaning, Regex) Row =>
        (Means, UserPatterns.Get(Error));

    internal override void CheckParameters() => Parameters.CheckPattern(Error, "error");

    internal override void Apply(ExplanationContext context)
    {
        // The first check has used it already, since it describes no bug.
    }
}
