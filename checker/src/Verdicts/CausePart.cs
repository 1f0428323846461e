using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>The violations of a cause that one checker reported with one signature.</summary>
/// <param name="Signature">The signature of the findings themselves, before they were grouped.</param>
/// <param name="Checker">Their checker; empty for halts that only a node's log shows.</param>
/// <param name="Findings">How many are listed.</param>
internal sealed record CausePart(
    [property: JsonPropertyName("shows"), JsonRequired] string Signature, string Checker, int Findings)
{
    /// <summary>The number of violations, including unlisted ones. Null in old verdicts.</summary>
    public int? Violations { get; init; }

    /// <summary>The nodes of the violations; empty if any violation has no node.</summary>
    public ImmutableArray<string> Nodes { get; init; } = [];

    /// <summary>The time of the first violation, in nanoseconds of the run. Null for findings on disks.</summary>
    public long? From { get; init; }

    /// <summary>The time of the last violation, in nanoseconds of the run.</summary>
    public long? Until { get; init; }

    /// <summary>The violations' messages, which are not serialized.</summary>
    [JsonIgnore]
    public ImmutableArray<string> Messages { get; init; } = [];

    /// <summary>Whether the checker found more than it can list.</summary>
    public bool Truncated { get; init; }

    internal string Mechanism => MechanismCatalogue.NameIn(Signature);
}
