using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;

/// <summary>The conclusion at the top of a campaign report.</summary>
internal sealed record CampaignAnswer(string Title, string Reason, Tone Tone);
