using Elastickv.Node.Configuration;
using Elastickv.Node.Raft;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Node.Wal;

namespace Elastickv.Node.Hosting.Startup;

/// <summary>Builds the Raft core's initial state from the WAL.</summary>
internal static class LogRecovery
{
    /// <summary>Checks whether the WAL has no hard state, entries or snapshot.</summary>
    public static bool IsFresh(WalReplay replay) => replay.HardState == default && replay.Entries.Count == 0 && Newest(replay).Index == 0;

    /// <summary>The newest durable snapshot; index 0 if there is none.</summary>
    public static SnapshotMetadata Newest(WalReplay replay) => replay.Snapshots.MaxBy(marker => marker.Index) is { } marker
        ? new SnapshotMetadata(marker.Index, marker.Term, marker.ConfState)
        : new SnapshotMetadata(0, 0, ConfState.Empty);

    /// <summary>
    /// Bootstraps a group by persisting its initial membership entries, which are identical on every member.
    /// </summary>
    public static InitialState Bootstrap(WriteAheadLog wal, IEnumerable<GroupMember> members)
    {
        // Addresses are each node's own view and so stay out of the log.
        var state = InitialState.Bootstrap(members.ToDictionary(
            member => NodeIdentity.Of(member.Id).FullId, member => (ReadOnlyMemory<byte>)System.Text.Encoding.UTF8.GetBytes(member.Id)));
        wal.Append(state.HardState, state.Entries.AsSpan());
        wal.Sync();
        return state;
    }

    /// <summary>
    /// Builds the Raft core's initial state from an existing WAL. Starts from an older snapshot if the entries after it
    /// remain. A restarted leader can then catch up a slightly lagging follower from the log.
    /// </summary>
    /// <param name="applied">Last entry in the store.</param>
    /// <param name="catchUp">Entries to keep before the newest snapshot, if they are there.</param>
    public static InitialState Resume(WalReplay replay, ulong applied, ulong catchUp)
    {
        var newest = Newest(replay).Index;
        var usable = replay.Snapshots.Where(marker => marker.Index <= newest && IsContinued(replay, marker, newest)).OrderBy(marker => marker.Index).ToArray();
        var begin = usable.LastOrDefault(marker => marker.Index + catchUp <= newest) ?? usable[0];
        return new InitialState
        {
            HardState = replay.HardState,
            Snapshot = new SnapshotMetadata(begin.Index, begin.Term, begin.ConfState),
            Entries = [.. replay.Entries.SkipWhile(entry => entry.Index <= begin.Index)],
            Applied = applied,
            HasPast = true,
        };
    }

    /// <summary>Checks whether the WAL holds every entry from a snapshot marker to the newest snapshot.</summary>
    private static bool IsContinued(WalReplay replay, SnapshotMarker marker, ulong newest)
    {
        if (marker.Index == newest)
            return true;
        if (replay.Entries.Count == 0 || replay.Entries[0].Index > marker.Index + 1 || replay.Entries[^1].Index < newest)
            return false;
        var at = (long)marker.Index - (long)replay.Entries[0].Index;
        return at < 0 || replay.Entries[(int)at].Term == marker.Term;
    }
}
