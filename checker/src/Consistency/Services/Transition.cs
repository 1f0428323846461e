using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Checker.Consistency.Services;

/// <summary>What a step does.</summary>
/// <param name="Next">The rows that it may leave; none if its reply is impossible.</param>
internal sealed record Transition(params IReadOnlyList<Rows> Next)
{
    /// <summary>A right reply, where the specification has a particular one.</summary>
    public JsonObject? Expected { get; init; }

    /// <summary>What an impossible reply does wrong, to follow the name of its call.</summary>
    public string? Rule { get; init; }

    public static Transition Breaks(string rule) => new() { Rule = rule };

    /// <summary>Keeps the outcomes that a reply fits. Members that an outcome does not name are not compared.</summary>
    /// <param name="seen">The reply; null if there is none to compare.</param>
    /// <param name="outcomes">The rows and the reply of each way in which the step may end.</param>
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
