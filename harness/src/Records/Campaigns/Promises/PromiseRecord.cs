namespace Elastickv.Jepsen.Harness.Records.Campaigns.Promises;

/// <summary>What a later campaign needs to know of a promise.</summary>
internal sealed record PromiseRecord(string Id, PromiseStatus Status);
