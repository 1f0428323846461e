namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;

/// <summary>The answer to the question that a campaign asks, with its reason.</summary>
internal sealed record CampaignAnswer(string Title, string Reason, Tone Tone);
