namespace Elastickv.Node.Consensus;

/// <summary>The result of applying a log entry locally.</summary>
/// <param name="Reply">The replies of the entry's Redis commands, or null.</param>
public sealed record Applied(ulong Index, object? Reply);
