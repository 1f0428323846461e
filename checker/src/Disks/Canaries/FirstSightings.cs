namespace Elastickv.Jepsen.Checker.Disks.Canaries;

/// <summary>
/// Keeps the first few searched values found in a file, each at its first occurrence. Later matches cost one
/// comparison, since a file may contain millions.
/// </summary>
/// <param name="named">How many are kept.</param>
internal sealed class FirstSightings(int named)
{
    private readonly Dictionary<int, Sighting> _sightings = [];
    private readonly SortedSet<((bool, long) Rank, int Marker)> _order = [];

    /// <summary>The retained occurrences, ordered by <see cref="Sighting.Rank"/>.</summary>
    public IEnumerable<(int Marker, Sighting Sighting)> InOrder => _order.Select(place => (place.Marker, _sightings[place.Marker]));

    public void Add(int marker, Sighting sighting)
    {
        var place = (sighting.Rank, marker);
        if (_order.Count >= named && (named == 0 || place.CompareTo(_order.Max) >= 0))
            return;
        if (_sightings.TryGetValue(marker, out var known))
        {
            if (known.Rank.CompareTo(sighting.Rank) <= 0)
                return;
            _order.Remove((known.Rank, marker));
        }

        _sightings[marker] = sighting;
        _order.Add(place);
        if (_order.Count > named)
            Remove(_order.Max);
    }

    private void Remove(((bool, long) Rank, int Marker) place)
    {
        _order.Remove(place);
        _sightings.Remove(place.Marker);
    }
}
