using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Checker.Disks.Envelopes;

/// <summary>
/// Proves from one log that entries under a replaced raft key were not merely in flight. Proposals that were sealed before
/// the rotation took effect wait side by side: none depends on another, and they are appended within a few commits.
/// </summary>
internal sealed class LateRounds
{
    /// <summary>The longest chain of dependent transactions that is excused, for a proposer may apply before its leader.</summary>
    private const int MostDependent = 2;

    /// <summary>How many times the log may commit all such entries and get another before they are no backlog any more.</summary>
    private const int MostRounds = 32;

    private readonly Dictionary<ulong, int> _depths = [];
    private ulong _roundBegin;
    private int _rounds;

    /// <summary>Takes the next entry above the rotation under the old key; says why it cannot have been in flight, or null.</summary>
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
