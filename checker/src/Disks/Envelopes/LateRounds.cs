using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Checker.Disks.Envelopes;

/// <summary>
/// Detects log entries that use the old Raft key too long after a rotation. Only proposals already in flight may use
/// it. Those do not depend on each other, and are appended within a few commit rounds.
/// </summary>
internal sealed class LateRounds
{
    /// <summary>
    /// The longest allowed chain of dependent transactions that use the old Raft key after a rotation. A short chain is
    /// legal, because a proposer may apply entries before its leader does.
    /// </summary>
    private const int MostDependent = 2;

    /// <summary>
    /// The number of commit rounds after a rotation in which entries under the old key still count as backlog.
    /// </summary>
    private const int MostRounds = 32;

    private readonly Dictionary<ulong, int> _depths = [];
    private ulong _roundBegin;
    private int _rounds;

    /// <summary>
    /// Checks the next log entry that still uses the old key after a rotation. Returns why the entry cannot have been
    /// in flight during the rotation, or null.
    /// </summary>
    public string? Take(WalLog log, WalEntry entry, ReadOnlyMemory<byte> plain)
    {
        // A transaction starts at the last version that its node has applied.
        foreach (var request in WriteRequest.Of(plain))
        {
            var depth = request.Start < request.Commit && _depths.TryGetValue(request.Start, out var before) ? before + 1 : 0;
            _depths[request.Commit] = depth;
            if (depth > MostDependent)
                return "its transaction had already read writes from after the rotation";
        }

        if (log.Committed >= _roundBegin && entry.Index > log.Committed)
            (_roundBegin, _rounds) = (entry.Index, _rounds + 1);
        return _rounds > MostRounds ? $"the log had committed such entries {MostRounds} times since then" : null;
    }
}
