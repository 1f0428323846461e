using System.Collections.Immutable;

namespace Elastickv.Jepsen.Cli.Series;

/// <summary>What a series keeps of a cause, or of a violation of another kind that is listed under one.</summary>
/// <param name="Signature">The cause's signature, or the mechanism of a consequence.</param>
/// <param name="Mechanism">As in <c>verdict.json</c>.</param>
/// <param name="Findings">The measure of its damage, at least 1.</param>
/// <param name="Trigger">The <see cref="Milestones"/> that led to it.</param>
internal sealed record Symptom(string Signature, string Mechanism, int Findings, ImmutableArray<string> Trigger)
{
    public bool IsAccepted { get; init; }

    public bool IsConsequence { get; init; }

    /// <summary>Whether a name is its mechanism, its signature, or the part of that before a colon.</summary>
    public bool IsCalled(string name) =>
        name == Mechanism || name == Signature || Signature.StartsWith($"{name}: ", StringComparison.Ordinal);
}
