using System.Collections.Immutable;

namespace Elastickv.Node.Raft;

/// <summary>A member's state at startup: the replayed WAL and the applied index.</summary>
public sealed record InitialState
{
    /// <summary>The term of the bootstrap entries. The first leader has a later term.</summary>
    internal const ulong FoundingTerm = 1;

    /// <summary>The state of a new member that waits to be added to a group.</summary>
    public static InitialState Empty { get; } = new();

    public HardState HardState { get; init; }

    /// <summary>The latest durable snapshot; the log begins after it.</summary>
    public SnapshotMetadata Snapshot { get; init; } = new(0, 0, ConfState.Empty);

    /// <summary>The entries after <see cref="Snapshot"/>, without a gap.</summary>
    public ImmutableArray<Entry> Entries { get; init; } = [];

    /// <summary>Last entry contained in the durable state machine; at least the snapshot's index. Later ones are handed out for applying again.</summary>
    public ulong Applied { get; init; }

    /// <summary>
    /// Whether the member is restarting. If so, it may have acknowledged a leader just before it stopped.
    /// </summary>
    public bool HasPast { get; init; }

    /// <summary>
    /// Creates a new group's state, with one log entry per member so that later joiners learn them. All initial members
    /// must pass the same arguments, and persist the result before creating their <see cref="RaftCore"/>.
    /// </summary>
    public static InitialState Bootstrap(IReadOnlyDictionary<ulong, ReadOnlyMemory<byte>> contextById)
    {
        ArgumentOutOfRangeException.ThrowIfZero(contextById.Count);
        var entries = contextById
            .OrderBy(member => member.Key)
            .Select((member, i) => new Entry(
                FoundingTerm, (ulong)i + 1, EntryType.ConfChange, new ConfChange(ConfChangeType.AddVoter, member.Key, member.Value).Encode()))
            .ToImmutableArray();
        return new InitialState { Entries = entries, HardState = new HardState(FoundingTerm, 0, (ulong)entries.Length) };
    }
}
