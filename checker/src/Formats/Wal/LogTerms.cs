namespace Elastickv.Jepsen.Checker.Formats.Wal;

/// <summary>
/// Tracks the term at each Raft log index during WAL replay. A new entry truncates the log from its index.
/// </summary>
internal sealed class LogTerms
{
    private readonly List<(ulong First, ulong Last, ulong Term)> _runs = [];

    /// <summary>The ranges of consecutive indexes that share a term, in order.</summary>
    public IReadOnlyList<(ulong First, ulong Last, ulong Term)> Runs => _runs;

    /// <summary>Returns the term at an index, or null if no entry is known there.</summary>
    public ulong? At(ulong index)
    {
        foreach (var run in _runs)
        {
            if (run.First <= index && index <= run.Last)
                return run.Term;
        }

        return null;
    }

    /// <summary>Records an entry, discarding all entries from its index on.</summary>
    public void Write(ulong index, ulong term)
    {
        CutAt(index);
        if (_runs is [.., var last] && last.Term == term && last.Last + 1 == index)
            _runs[^1] = last with { Last = index };
        else
            _runs.Add((index, index, term));
    }

    /// <summary>Replaces the whole log with a snapshot's index and term.</summary>
    public void Replace(ulong index, ulong term)
    {
        _runs.Clear();
        _runs.Add((index, index, term));
    }

    private void CutAt(ulong index)
    {
        while (_runs is [.., var last] && last.Last >= index)
        {
            _runs.RemoveAt(_runs.Count - 1);
            if (last.First < index)
                _runs.Add(last with { Last = index - 1 });
        }
    }
}
