using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>A run that belongs to a campaign and is not attempted, with the reason.</summary>
internal sealed record SkippedRun(CampaignRun Run, Untested Reason);
