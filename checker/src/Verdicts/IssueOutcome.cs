using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>The effect that a known issue's explanation rule had on one run.</summary>
internal sealed record IssueOutcome(string Id)
{
    /// <summary>The number of times that the issue's trigger was observed.</summary>
    public int Triggers { get; init; }

    /// <summary>Whether the issue explained a violation.</summary>
    public bool Showed { get; init; }

    /// <summary>
    /// Whether the run shows any symptom of the issue, such as a matching error, even without a violation.
    /// </summary>
    [JsonPropertyName("has-signs")]
    public bool HasSigns { get => field || Showed || Sign is not null; init; }

    /// <summary>A clause that describes an observed symptom of the issue. It is not serialized.</summary>
    internal string? Sign { get; init; }

    /// <summary>The evidence that was excused because of the issue.</summary>
    public ImmutableArray<ExcusedEvidence> Excused { get; init; } = [];

    /// <summary>The reasons why the issue was not applied to similar-looking findings.</summary>
    public ImmutableArray<string> Declined { get; init; } = [];
}
