using Elastickv.Node.Raft;
using Elastickv.Node.StateMachine.Rollout;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Seams;

/// <summary>The node components available to <c>NodeSeams.Loop</c> filters.</summary>
/// <param name="Cipher">Null if encryption is disabled.</param>
internal sealed record LoopContext(RaftCore Core, RowStore Rows, NodeCipher? Cipher)
{
    public string Directory { get; init; } = "";
}
