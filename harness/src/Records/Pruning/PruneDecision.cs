using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Pruning;

/// <summary>Whether pruning removed or kept one run.</summary>
/// <param name="Bytes">The size of its files.</param>
/// <param name="IsRemoved">Whether it was removed, or would be in a dry run.</param>
/// <param name="Spared">Why it stays although it exceeds a limit; null if it exceeds none or was removed.</param>
internal sealed record PruneDecision(RunFolder Run, long Bytes, bool IsRemoved, string? Spared);
