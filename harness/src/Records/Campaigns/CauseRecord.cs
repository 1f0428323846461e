using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>What a later campaign needs to know of a cause, to recognize it and to tell whether it was retested.</summary>
/// <param name="What">The cause in words.</param>
/// <param name="Mechanism">Identifies it where there are no signatures, as in old verdicts.</param>
internal sealed record CauseRecord(string What, string Mechanism)
{
    /// <summary>The mechanism of a cause of which only the words are left.</summary>
    public const string NoMechanism = "unrecorded";

    /// <summary>More than one only for a known issue.</summary>
    public ImmutableArray<string> Signatures { get; init; } = [];

    public ImmutableArray<CauseSighting> ShownBy { get; init; } = [];

    /// <summary>The known issue that it belongs to; null for none.</summary>
    public string? Known { get; init; }

    /// <summary>Its consequences that the known issue does not cover.</summary>
    public ImmutableArray<string> NotAccepted { get; init; } = [];

    private bool IsAccepted => Known is not null && NotAccepted.IsEmpty;

    /// <summary>
    /// Whether this is a cause of a baseline again. One that an issue does not accept differs from one that it did
    /// accept, whatever their signatures, as long as the campaign lists that issue.
    /// </summary>
    public bool Continues(CauseRecord earlier, Campaign campaign)
    {
        var isStillListed = earlier.IsAccepted
            && campaign.KnownIssues.Any(issue => IssueReference.Names(earlier.Known, issue));
        return Mechanism == NoMechanism || earlier.Mechanism == NoMechanism
            ? What == earlier.What && (IsAccepted || !isStillListed)
            : Identify(IsAccepted).Any(cause => earlier.Identify(isStillListed).Any(cause.IsReproducedBy));
    }

    private IEnumerable<CauseIdentity> Identify(bool isKnown) =>
        Signatures.DefaultIfEmpty().Select(signature => new CauseIdentity(Mechanism, signature) { IsKnown = isKnown });
}
