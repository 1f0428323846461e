using Elastickv.Node.Raft;

namespace Elastickv.Node.Consensus.Loop;

/// <summary>What inputs and batches pass through before the loop works on them. Called on the loop's thread.</summary>
internal sealed record LoopFilters
{
    /// <summary>The input to handle in place of one that has arrived; null for none.</summary>
    public Func<LoopInput, LoopInput?> Input { get; init; } = input => input;

    /// <summary>The batch to process in place of one that the core has handed out.</summary>
    public Func<Ready, Ready> Batch { get; init; } = ready => ready;
}
