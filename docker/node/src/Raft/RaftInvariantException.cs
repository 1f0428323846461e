namespace Elastickv.Node.Raft;

/// <summary>A rule of Raft was broken by a fault in a member, its disk or its host. The node must halt: going on could lose a value.</summary>
public sealed class RaftInvariantException(string message) : Exception(message)
{
    /// <summary>The leader's commit index and the end of the local log, if the first is beyond the second.</summary>
    internal (ulong Commit, ulong LastIndex)? LostEntries { get; init; }
}
