using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Checker.Disks.Logs;

/// <summary>
/// The ranges of Raft indexes that the captured logs still contain. Compaction between captures can leave gaps.
/// </summary>
internal sealed class RetainedLogRanges
{
    private readonly List<(ulong First, ulong Last)> _held = [];
    private ulong _installed;
    private bool _isBegun;

    /// <summary>Starts a new index range. Call before the first entry of each log.</summary>
    public void BeginLog() => _isBegun = false;

    /// <summary>
    /// Extends the current index range with an entry, or starts a new range after a snapshot install.
    /// </summary>
    public void Take(WalLog log, WalEntry entry)
    {
        if (_isBegun && log.InstalledIndex == _installed)
        {
            _held[^1] = (Math.Min(_held[^1].First, entry.Index), Math.Max(_held[^1].Last, entry.Index));
            return;
        }

        (_isBegun, _installed) = (true, log.InstalledIndex);
        _held.Add((entry.Index, entry.Index));
    }

    public ulong Last => _held.Select(stretch => stretch.Last).DefaultIfEmpty().Max();

    /// <summary>Checks whether the captured Raft logs cover all indexes from <c>first</c> to <c>last</c>.</summary>
    public bool Hold(ulong first, ulong last)
    {
        foreach (var stretch in _held.OrderBy(stretch => stretch.First))
        {
            if (stretch.First <= first && stretch.Last >= first)
                first = stretch.Last + 1;
        }

        return first > last;
    }
}
