using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Harness.Records.Serving;

/// <summary>A run's entry in the web UI's list, limited to data that is cheap to read.</summary>
internal sealed record RunCard
{
    /// <summary>The run's folder in the store, as <c>NAME/TIME</c>.</summary>
    public required string Id { get; init; }

    public required DateTimeOffset Started { get; init; }

    /// <summary>The verdict in <c>verdict.json</c>; null if the run is in progress or was never checked.</summary>
    public string? Verdict { get; init; }

    /// <summary>The verdict reflected in the exit code, which differs if known issues were accepted.</summary>
    public string? Outcome { get => field ?? Verdict; init; }

    /// <summary>The seed as a string, since JavaScript numbers cannot hold 64-bit integers.</summary>
    public string? Seed { get; init; }

    public string? Workload { get; init; }

    public string? Scenario { get; init; }

    public string? Defect { get; init; }

    public int? Nodes { get; init; }

    public ImmutableArray<CardCause> Causes { get; init; } = [];

    /// <summary>The kinds of fault in the run's plan.</summary>
    public ImmutableArray<string> Faults { get; init; } = [];

    public string? Commit { get; init; }

    public string? Digest { get; init; }

    /// <summary>A short description of the tested build; null if not recorded.</summary>
    [JsonInclude]
    internal string? Build { get; init; }
}
