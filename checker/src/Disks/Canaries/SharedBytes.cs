using System.Collections;
using Elastickv.Jepsen.Checker.Disks.Needles;

namespace Elastickv.Jepsen.Checker.Disks.Canaries;

/// <summary>
/// Prevents false leak reports when a value shares bytes with an earlier value that may legally be in cleartext. A
/// value wholly inside the earlier one is treated as equally old. If only its search pattern is shared, another pattern
/// is chosen.
/// </summary>
internal sealed class SharedBytes
{
    private const int MostRounds = 4;

    private readonly IReadOnlyList<Marker> _markers;
    private Needle[] _needles;

    public SharedBytes(IReadOnlyList<Marker> markers, Needle[] needles, PlacementRules rules)
    {
        (_markers, _needles) = (markers, needles);
        Ranks = [.. markers.Select(marker => RankOf(marker, rules))];
        Ambiguous = new BitArray(markers.Count);
        Index = new NeedleIndex(needles);
        for (var round = 1; MoveNeedles() && round < MostRounds; round++)
        {
            Index = new NeedleIndex(_needles);
            Ambiguous.SetAll(false);
        }
    }

    public NeedleIndex Index { get; private set; }

    /// <summary>
    /// For each searched value, the ordinal of the earliest rollout phase that wrote its bytes. Positive controls have
    /// -1; secrets have <c>int.MaxValue</c>.
    /// </summary>
    public int[] Ranks { get; }

    /// <summary>Flags the searched values whose search pattern still occurs in an earlier value.</summary>
    public BitArray Ambiguous { get; }

    private static int RankOf(Marker marker, PlacementRules rules) =>
        marker.Canary is { } canary ? rules.Rank(canary.Phase) : marker.IsControl ? -1 : int.MaxValue;

    /// <summary>
    /// Chooses new search patterns for canaries whose pattern also occurs in an earlier value. Returns whether any
    /// changed.
    /// </summary>
    private bool MoveNeedles()
    {
        var latest = Ranks.Where(rank => rank < int.MaxValue).DefaultIfEmpty().Max();
        var matches = new List<Match>();
        for (var early = 0; early < Ranks.Length; early++)
        {
            if (Ranks[early] < 0 || Ranks[early] >= latest || _markers[early].Spelling is not null)
                continue;
            matches.Clear();
            Index.Search(_markers[early].Value.Span, matches);
            foreach (var match in matches)
            {
                if (Ranks[match.Needle] > Ranks[early] && _markers[match.Needle].Canary is not null)
                    Separate(early, match);
            }
        }

        return Ambiguous.HasAnySet();
    }

    private void Separate(int early, Match match)
    {
        var value = _markers[match.Needle].Value;
        var other = _markers[early].Value.ToArray();
        if (match.Reversed)
            Array.Reverse(other);
        if (other.AsSpan().IndexOf(value.Span) >= 0)
        {
            Ranks[match.Needle] = Ranks[early];
            return;
        }

        if (Ambiguous[match.Needle])
            return;

        // The index keeps its own needles until it is rebuilt.
        if (!Ambiguous.HasAnySet())
            _needles = [.. _needles];
        Ambiguous[match.Needle] = true;
        var needle = _needles[match.Needle];
        var difference = FindDifference(value.Span, needle.Offset, other, other.AsSpan().IndexOf(needle.Bytes.Span));
        var length = Math.Min(value.Length, NeedleIndex.MaximumNeedle);
        var start = Math.Clamp(difference - (length / 2), 0, value.Length - length);
        _needles[match.Needle] = new Needle(value.Slice(start, length), start);
    }

    /// <summary>
    /// Aligns two values at the given offsets, and returns a position in <c>value</c> where <c>other</c> differs or has
    /// no byte.
    /// </summary>
    private static int FindDifference(ReadOnlySpan<byte> value, int inValue, ReadOnlySpan<byte> other, int inOther)
    {
        var after = inValue + value[inValue..].CommonPrefixLength(other[inOther..]);
        if (after < value.Length)
            return after;
        while (inValue > 0 && inOther > 0 && value[inValue - 1] == other[inOther - 1])
            (inValue, inOther) = (inValue - 1, inOther - 1);
        return inValue - 1;
    }
}
