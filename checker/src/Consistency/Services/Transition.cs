using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Checker.Consistency.Services;

/// <summary>The possible successor states of a service step.</summary>
/// <param name="Next">Empty if the observed reply is impossible.</param>
internal sealed record Transition(params IReadOnlyList<Rows> Next)
{
    /// <summary>A correct reply to quote in findings, if the specification gives one.</summary>
    public JsonObject? Expected { get; init; }

    /// <summary>
    /// A phrase that describes the violation and follows the API call's name, such as "is not rejected".
    /// </summary>
    public string? Rule { get; init; }

    public static Transition Breaks(string rule) => new() { Rule = rule };

    /// <summary>
    /// Creates a transition from the outcomes that match the observed reply. Only the error and the expected members
    /// are compared.
    /// </summary>
    /// <param name="seen">The reply; null if there is none to compare.</param>
    public static Transition Of(JsonObject? seen, params IReadOnlyList<(Rows Rows, JsonObject Reply)> outcomes) =>
        new([.. outcomes.Where(outcome => seen is null || Fits(outcome.Reply, seen)).Select(outcome => outcome.Rows)])
        {
            Expected = outcomes[0].Reply,
        };

    private static bool Fits(JsonObject expected, JsonObject seen) =>
        expected.Select(member => member.Key)
            .Append(ServiceHistory.ErrorMember)
            .All(name => JsonNode.DeepEquals(expected[name], seen[name]));
}
