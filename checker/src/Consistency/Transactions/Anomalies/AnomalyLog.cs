namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;

/// <summary>Counts anomalies by type and keeps a few examples of each, preferring short ones.</summary>
internal sealed class AnomalyLog
{
    public const int ExamplesPerType = 5;

    private readonly List<Anomaly> _kept = [];
    private readonly SortedDictionary<string, long> _counts = new(StringComparer.Ordinal);

    public IReadOnlyList<Anomaly> Kept => _kept;

    public IReadOnlyDictionary<string, long> Counts => _counts;

    public void Clear()
    {
        _kept.Clear();
        _counts.Clear();
    }

    /// <summary>Copies from another log the wanted anomaly types that this log lacks.</summary>
    public void MergeNewTypes(AnomalyLog other, Func<string, bool> isWanted)
    {
        var names = other.Counts.Keys.Where(name => isWanted(name) && !_counts.ContainsKey(name)).ToHashSet(StringComparer.Ordinal);
        _kept.AddRange(other.Kept.Where(anomaly => names.Contains(anomaly.Name)));
        foreach (var name in names)
            _counts.Add(name, other.Counts[name]);
    }

    /// <summary>Counts an anomaly. <c>describe</c> is called only if it is kept as an example.</summary>
    public void Add(string name, Func<Anomaly> describe) => Add(name, size: 0, describe);

    /// <summary>
    /// Counts an anomaly of <c>size</c> transactions. Once its type has enough examples, it can only replace a longer
    /// one.
    /// </summary>
    public void Add(string name, int size, Func<Anomaly> describe)
    {
        var count = _counts.GetValueOrDefault(name) + 1;
        _counts[name] = count;
        if (count > ExamplesPerType && !DropLonger(name, size))
            return;
        _kept.Add(describe());
    }

    private bool DropLonger(string name, int size)
    {
        var longest = _kept.Where(anomaly => string.Equals(anomaly.Name, name, StringComparison.Ordinal)).MaxBy(anomaly => anomaly.Operations.Length);
        return longest is not null && longest.Operations.Length > size && size > 0 && _kept.Remove(longest);
    }
}
