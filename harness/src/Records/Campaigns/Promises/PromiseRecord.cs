namespace Elastickv.Jepsen.Harness.Records.Campaigns.Promises;

/// <summary>A guarantee's stored status, for comparison by a later campaign.</summary>
internal sealed record PromiseRecord(string Id, PromiseStatus Status);
