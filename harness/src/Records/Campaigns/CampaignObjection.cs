using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>One reason why a campaign is not valid.</summary>
/// <param name="Verdict">The best verdict that the campaign can have with it.</param>
/// <param name="Reason">A clause for the report.</param>
internal sealed record CampaignObjection(Verdict Verdict, string Reason);
