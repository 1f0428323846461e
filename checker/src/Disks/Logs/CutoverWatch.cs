using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Checker.Disks.Logs;

/// <summary>
/// Tracks whether a Raft log contained the cutover entry when each later entry was appended. A partitioned leader that
/// missed it keeps appending cleartext above that index, none of which can commit.
/// </summary>
internal sealed class CutoverWatch(DiskKeys keys, CommittedLog committed)
{
    /// <summary>Whether the log contains the cutover entry, or null if unknown.</summary>
    private bool? _holds;
    private ulong _last;

    /// <summary>
    /// Checks whether an entry follows the cutover entry, and so must be encrypted. Call for every entry in order.
    /// </summary>
    public bool IsAbove(WalLog log, WalEntry entry)
    {
        var cutover = keys.RaftCutover;
        if (entry.Index == cutover)
            _holds = committed.IsCommitted(entry) || OpenedEntries.EncryptionOf(entry, keys) is { Kind: EncryptionEntryKind.EnableRaftEnvelope };
        else if (entry.Index > cutover && log.InstalledIndex >= cutover)
            _holds = true;
        else if (_last < cutover)
            _holds = null;
        _last = entry.Index;
        return cutover != 0 && entry.Index > cutover && (_holds ?? !committed.IsLost(entry));
    }

    /// <summary>
    /// Checks whether an entry is an uncommitted one from a stale leader that missed the cutover. Call for every entry
    /// in order.
    /// </summary>
    public bool IsLeftBehind(WalLog log, WalEntry entry)
    {
        var isAbove = IsAbove(log, entry);
        return keys.RaftCutover != 0 && !isAbove && (entry.Index > keys.RaftCutover || committed.IsLost(entry));
    }
}
