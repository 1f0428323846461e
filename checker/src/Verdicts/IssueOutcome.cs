using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>What a known issue with an explanation did in one run.</summary>
/// <param name="Id">The id of the issue.</param>
public sealed record IssueOutcome(string Id)
{
    /// <summary>How often its trigger was witnessed.</summary>
    public int Triggers { get; init; }

    /// <summary>Whether it explained a violation.</summary>
    public bool Showed { get; init; }

    /// <summary>Whether the run has any sign of it, such as one matching error, even without a violation.</summary>
    [JsonPropertyName("has-signs")]
    public bool HasSigns { get => field || Showed || Sign is not null; init; }

    /// <summary>Such a sign, as a clause. It is not stored.</summary>
    internal string? Sign { get; init; }

    /// <summary>The evidence that it weakened or corrected.</summary>
    public ImmutableArray<ExcusedEvidence> Excused { get; init; } = [];

    /// <summary>The checkers whose violations its quarantine took. They count as not tested.</summary>
    public ImmutableArray<string> Quarantined { get; init; } = [];

    /// <summary>Why it did not explain something that resembles it.</summary>
    public ImmutableArray<string> Declined { get; init; } = [];
}
