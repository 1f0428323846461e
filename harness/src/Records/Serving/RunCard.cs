using System.Collections.Immutable;
using System.ComponentModel;
using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Harness.Records.Serving;

/// <summary>A run as a line of the list: as much as can be read of it without reading it all.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record RunCard
{
    /// <summary>Its folder in the store, <c>&lt;name&gt;/&lt;time&gt;</c>.</summary>
    public required string Id { get; init; }

    public required DateTimeOffset Started { get; init; }

    /// <summary>As <c>verdict.json</c> spells it; null for a run that goes on, or was never judged.</summary>
    public string? Verdict { get; init; }

    /// <summary>The verdict of its exit code, which differs if known issues were accepted.</summary>
    public string? Outcome { get => field ?? Verdict; init; }

    /// <summary>As text: a browser has no whole numbers of that size.</summary>
    public string? Seed { get; init; }

    public string? Workload { get; init; }

    public string? Scenario { get; init; }

    public string? Defect { get; init; }

    /// <summary>How many nodes it had.</summary>
    public int? Nodes { get; init; }

    public ImmutableArray<CardCause> Causes { get; init; } = [];

    /// <summary>What it tested, in a few words; null if it does not say.</summary>
    [JsonInclude]
    internal string? Build { get; init; }
}
