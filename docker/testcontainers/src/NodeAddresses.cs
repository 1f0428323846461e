namespace Testcontainers.Elastickv;

/// <summary>Where a node serves each protocol, as <c>host:port</c>; empty for one that it lacks.</summary>
/// <param name="Raft">Its Raft and gRPC address in each group, the default group first.</param>
internal sealed record NodeAddresses(
    string Id, IReadOnlyList<string> Raft, string Redis, string Dynamo, string S3, string Sqs)
{
    /// <summary>Another Raft address by which its peers may know it; null for none.</summary>
    public string? RaftAlias { get; init; }
}
