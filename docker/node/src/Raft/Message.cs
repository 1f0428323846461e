using System.Collections.Immutable;

namespace Elastickv.Node.Raft;

/// <summary>One message between members. Messages may be lost, delayed, repeated and reordered.</summary>
public sealed record Message
{
    /// <summary>The <see cref="Context"/> of a vote request triggered by a leadership transfer.</summary>
    public const ulong ForcedVote = 1;

    public required MessageType Type { get; init; }

    public required ulong From { get; init; }

    public required ulong To { get; init; }

    /// <summary>The sender's term; in a PreVote and its grant the term it would campaign in.</summary>
    public required ulong Term { get; init; }

    /// <summary>Term of the entry at <see cref="Index"/>; in a rejection the term at <see cref="RejectHint"/>.</summary>
    public ulong LogTerm { get; init; }

    /// <summary>
    /// A log index. In Append, it is that of the entry before <see cref="Entries"/>. In Vote and PreVote, it is the
    /// candidate's last index. In AppendResponse, it is the last matching index or the rejected one.
    /// </summary>
    public ulong Index { get; init; }

    /// <summary>The sender's commit index, capped in heartbeats at the receiver's match index.</summary>
    public ulong Commit { get; init; }

    /// <summary>The term of the entry at <see cref="Commit"/>, in vote requests and rejections.</summary>
    public ulong CommitTerm { get; init; }

    public ImmutableArray<Entry> Entries { get; init; } = [];

    public bool Reject { get; init; }

    /// <summary>Where the leader should probe next after a rejection.</summary>
    public ulong RejectHint { get; init; }

    /// <summary>
    /// In a heartbeat, identifies the batch of reads being confirmed, or is 0. In a vote request, holds
    /// <see cref="ForcedVote"/> or 0.
    /// </summary>
    public ulong Context { get; init; }

    /// <summary>
    /// The metadata of an InstallSnapshot message. The transport sends the bytes separately; the receiver steps the
    /// message after they arrive.
    /// </summary>
    public SnapshotMetadata? Snapshot { get; init; }
}
