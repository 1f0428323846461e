using Elastickv.Node.Raft;
using Elastickv.Node.StateMachine.Rollout;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Seams;

/// <summary>The parts of a node that the filters of its loop may use.</summary>
/// <param name="Cipher">Null on a node that takes no part in encryption.</param>
internal sealed record LoopContext(RaftCore Core, RowStore Rows, NodeCipher? Cipher)
{
    /// <summary>The group's data directory.</summary>
    public string Directory { get; init; } = "";
}
