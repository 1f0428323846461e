namespace Elastickv.Jepsen.Checker.Explanations.Replay;

/// <summary>The MVCC versions produced by replaying the Raft log, indexed by row key.</summary>
internal sealed class VersionTable
{
    private readonly Dictionary<string, RowVersion> _last = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _keys = new(StringComparer.Ordinal);

    /// <summary>The version of each row that was written last.</summary>
    public IEnumerable<RowVersion> All => _last.Values;

    public RowVersion? Last(string key) => _last.GetValueOrDefault(key);

    public RowVersion? At(string key, ulong timestamp)
    {
        var version = Last(key);
        while (version?.Timestamp > timestamp)
            version = version.Previous;
        return version?.Timestamp == timestamp ? version : null;
    }

    /// <summary>
    /// Checks whether a longer key that starts with <c>key</c> hides the row's newest version from elastickv. Stored
    /// keys end in an inverted timestamp starting with 0xFE. The longer key therefore sorts first and ends the lookup,
    /// even if deleted.
    /// </summary>
    public bool IsHidden(string key) => _keys.GetViewBetween(key + '\0', key + "\u00fd\uffff").Min is not null;

    public RowVersion Add(Mutation row, LoggedRequest request)
    {
        var previous = Last(row.Key);
        var version = _last[row.Key] = new RowVersion(row, request.Commit, request, previous);
        if (previous is null)
            _keys.Add(row.Key);
        else
            previous.Next = version;
        return version;
    }
}
