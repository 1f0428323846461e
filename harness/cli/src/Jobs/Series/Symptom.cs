using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Cli.Jobs.Series;

/// <summary>What a series keeps of a cause, or of a violation of another kind that is listed under one.</summary>
/// <param name="Signature">The cause's signature, or the mechanism of a consequence.</param>
/// <param name="Mechanism">As in <c>verdict.json</c>.</param>
/// <param name="Findings">The measure of its damage, at least 1.</param>
/// <param name="Trigger">The <see cref="Milestones"/> that led to it.</param>
internal sealed record Symptom(string Signature, string Mechanism, int Findings, ImmutableArray<string> Trigger)
{
    public bool IsAccepted { get; init; }

    public bool IsConsequence { get; init; }

    /// <summary>
    /// Whether it is the count of one kind of finding. That is accepted, because its cause answers for it, and
    /// matters only if a comparison shows that the base has less of it.
    /// </summary>
    public bool IsCount { get; init; }

    /// <summary>The known issue that accepts it. Several can have one signature.</summary>
    public string? Known { get; init; }

    /// <summary>For a count of anything but cleartext, the known issues that explain all of its findings.</summary>
    [JsonIgnore]
    public ImmutableArray<string> EffectOf { get; init; } = [];

    [JsonIgnore]
    public CauseIdentity Identity => new(Mechanism, Signature) { IsKnown = IsAccepted };

    /// <inheritdoc cref="CauseIdentity.IsCalled"/>
    public bool IsCalled(string name) => IsCount ? name == Signature : Identity.IsCalled(name);
}
