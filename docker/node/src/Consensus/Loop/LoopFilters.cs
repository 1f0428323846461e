using Elastickv.Node.Raft;

namespace Elastickv.Node.Consensus.Loop;

/// <summary>Hooks that let defects alter the Raft loop's inputs and batches. Called on the loop's thread.</summary>
internal sealed record LoopFilters
{
    /// <summary>Transforms an incoming input; a null result drops it.</summary>
    public Func<LoopInput, LoopInput?> Input { get; init; } = input => input;

    /// <summary>Transforms a Ready batch before it is processed.</summary>
    public Func<Ready, Ready> Batch { get; init; } = ready => ready;

    /// <summary>Transforms the number of ticks that are due.</summary>
    public Func<int, int> Ticks { get; init; } = due => due;
}
