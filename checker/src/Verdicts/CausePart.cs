using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>The violations of a cause that one checker reported with one signature.</summary>
/// <param name="Signature">The signature of the findings themselves, before they were grouped.</param>
/// <param name="Checker">Their checker; empty for halts that only a node's log shows.</param>
/// <param name="Findings">How many are listed.</param>
public sealed record CausePart([property: JsonPropertyName("shows")] string Signature, string Checker, int Findings)
{
    /// <summary>How many there are, listed or not. Null in old verdicts.</summary>
    public int? Violations { get; init; }

    /// <summary>Their nodes; empty if one of them has none.</summary>
    public ImmutableArray<string> Nodes { get; init; } = [];

    /// <summary>The time of the first, in nanoseconds since the start of the run. Null for findings on disks.</summary>
    public long? From { get; init; }

    /// <summary>The time of the last.</summary>
    public long? Until { get; init; }

    /// <summary>Their messages, which are not stored.</summary>
    [JsonIgnore]
    public ImmutableArray<string> Messages { get; init; } = [];

    /// <summary>Whether the checker found more than it can list.</summary>
    public bool Truncated { get; init; }

    /// <summary>The names of their wrong steps, if each has one.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal ImmutableArray<string>? Steps { get; init; }

    internal string Mechanism => MechanismCatalogue.NameIn(Signature);
}
