using System.Collections.Immutable;
using System.IO.Enumeration;
using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// A known-issue rule that matches incorrectly executed commands, by error name or triggering request. Checking resumes
/// from the rows that each command stored, so other errors stay visible.
/// </summary>
internal sealed record WrongStepsExplanation : IssueExplanation
{
    /// <summary>
    /// The error text for a value that no stored row held. Known issues cannot accept this error through <c>Steps</c>.
    /// </summary>
    internal const string Invented = "a value appears that no row held";

    private const string AnyRequest = "many kinds of request", TriggerMark = "triggered by ";

    /// <summary>
    /// The names of the incorrect command executions to match, as printed in the report. May contain <c>*</c>.
    /// </summary>
    public ImmutableArray<string> Steps { get; init; } = [];

    /// <summary>
    /// The triggering requests to match: commands with their context and key state. May contain <c>*</c>.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<string>? Requests { get; init; }

    /// <summary>The maximum number of matching steps. If a run has more, none is attributed to the issue.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? AtMost { get; init; }

    internal override ExplanationStage Stage => ExplanationStage.Search;

    /// <summary>Converts a <c>request: effect</c> name to one that matches any request with that effect.</summary>
    internal static string Generalize(string step) =>
        step.Split(": ", 2) is [_, var effect] ? $"{AnyRequest}: {effect}" : step;

    internal static bool CanAccept(string step) => !step.EndsWith(Invented, StringComparison.Ordinal);

    internal static string NameTrigger(string request) => TriggerMark + request;

    internal static string NameFailedWrite(string? request) => NameTrigger($"{request} whose write failed");

    internal override void CheckParameters()
    {
        Parameters.Require(
            !Steps.IsDefaultOrEmpty || Requests is [_, ..],
            "wrong steps need \"steps\" or \"requests\": draft them with the command known-issue");
        foreach (var (names, field) in new[] { (Steps, "steps"), (Requests ?? [], "requests") })
        {
            Parameters.CheckTexts(names, field);
            Parameters.Require(
                names.All(name => name.Any(char.IsLetter)), $"\"{field}\" matches every step: make it specific");
        }

        Parameters.Require(
            Requests?.Any(name => name.Contains(':', StringComparison.Ordinal)) != true,
            "\"requests\" names no effect: remove the colon and what follows it, or move the name to \"steps\"");
        Parameters.Require(AtMost is null or > 0, "\"at-most\" must be 1 or more");
    }

    internal override void Apply(ExplanationContext context) => AcceptSteps(context, AtMost, step =>
        step.StartsWith(TriggerMark, StringComparison.Ordinal)
            ? Requests?.Any(name => Matches(NameTrigger(name), step)) == true
            : CanAccept(step) && Steps.Any(name => name == Generalize(step) || Matches(name, step)));

    private static bool Matches(string name, string step) =>
        FileSystemName.MatchesSimpleExpression(name, step, ignoreCase: false);
}
