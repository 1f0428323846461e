using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Records.Serving;

/// <summary>What a campaign's reports begin with.</summary>
/// <param name="Advice">Empty in older campaigns.</param>
/// <param name="Files">The reports that its folder has.</param>
internal sealed record CampaignCardResult(
    string Verdict, string Headline, string Advice, string Build, ImmutableArray<string> Files);
