namespace Testcontainers.Elastickv;

/// <summary>A node's address for each protocol, as <c>host:port</c>; empty for an unsupported protocol.</summary>
/// <param name="Raft">Its Raft and gRPC address in each group, the default group first.</param>
internal sealed record NodeAddresses(
    string Id, IReadOnlyList<string> Raft, string Redis, string Dynamo, string S3, string Sqs)
{
    /// <summary>An alternative Raft address that peers may have for the node; null for none.</summary>
    public string? RaftAlias { get; init; }
}
