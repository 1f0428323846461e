using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>
/// A stored failure cause, with enough data for a later campaign to recognize it and tell whether it was retested.
/// </summary>
/// <param name="What">A description of the cause.</param>
/// <param name="Mechanism">The failure mode, which identifies the cause in old verdicts without signatures.</param>
internal sealed record CauseRecord(string What, string Mechanism)
{
    /// <summary>The placeholder failure mode for a cause that has only a description.</summary>
    public const string NoMechanism = "unrecorded";

    /// <summary>The signatures that identify the cause. Only a known issue has more than one.</summary>
    public ImmutableArray<string> Signatures { get; init; } = [];

    /// <inheritdoc cref="CauseIdentity.Step"/>
    public string? Step { get; init; }

    public ImmutableArray<CauseSighting> ShownBy { get; init; } = [];

    /// <summary>The matching known issue; null for none.</summary>
    public string? Known { get; init; }

    /// <summary>The consequences that the known issue does not cover.</summary>
    public ImmutableArray<string> NotAccepted { get; init; } = [];

    private bool IsAccepted => Known is not null && NotAccepted.IsEmpty;

    /// <summary>
    /// Checks whether this failure also occurred in the baseline campaign. An unaccepted failure counts as new if the
    /// earlier one was accepted under an issue that is still listed.
    /// </summary>
    public bool IsRecurrenceOf(CauseRecord earlier, Campaign campaign)
    {
        var isStillListed = earlier.IsAccepted
            && campaign.KnownIssues.Any(issue => IssueReference.Names(earlier.Known, issue));
        return Mechanism == NoMechanism || earlier.Mechanism == NoMechanism
            ? What == earlier.What && (IsAccepted || !isStillListed)
            : Identify(IsAccepted).Any(cause => earlier.Identify(isStillListed).Any(cause.IsReproducedBy));
    }

    private IEnumerable<CauseIdentity> Identify(bool isKnown) =>
        Signatures.DefaultIfEmpty().Select(signature => new CauseIdentity(Mechanism, signature)
        {
            IsKnown = isKnown,
            Issue = Known is null ? null : IssueReference.Parse(Known).Id,
            Step = Step ?? CauseIdentity.FindStepInTitle(Mechanism, What),
        });
}
