using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Cli.Jobs.Series;

/// <summary>A failure cause, consequence or finding count of one run, in a form comparable across runs.</summary>
/// <param name="Signature">The cause's signature, or the mechanism of a consequence.</param>
/// <param name="Mechanism">As in <c>verdict.json</c>.</param>
/// <param name="Findings">The number of findings, at least 1.</param>
/// <param name="Trigger">The <see cref="Milestones"/> that led to it.</param>
internal sealed record Symptom(string Signature, string Mechanism, int Findings, ImmutableArray<string> Trigger)
{
    public bool IsAccepted { get; init; }

    public bool IsConsequence { get; init; }

    /// <summary>
    /// Whether this symptom is just a count of one kind of finding. A count matters only if it exceeds the base
    /// build's, since the findings' cause already decides the verdict.
    /// </summary>
    public bool IsCount { get; init; }

    /// <summary>Whether it is, or follows from, an unlisted cause that is grave.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsGrave { get; init; }

    /// <summary>Whether it is, or follows from, an unlisted cause that is only a wrong answer.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsWrongAnswer { get; init; }

    /// <summary>The known issue that explains this symptom, if any. Several issues can share a signature.</summary>
    public string? Known { get; init; }

    /// <inheritdoc cref="CauseIdentity.Step"/>
    public string? Step { get; init; }

    [JsonIgnore]
    public CauseIdentity Identity => new(Mechanism, Signature) { IsKnown = IsAccepted, Step = Step };

    /// <inheritdoc cref="CauseIdentity.IsCalled"/>
    public bool IsCalled(string name) => IsCount ? name == Signature : Identity.IsCalled(name);
}
