using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Disks.Needles;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Disks.Carving;

/// <summary>Finds a run's values in plaintexts. An acknowledged write stands for all of its value.</summary>
internal sealed class ValueSearch
{
    /// <summary>Up to this many values are searched for one by one, which is cheaper than building an index.</summary>
    private const int Few = 32;

    private readonly Canary[] _values;
    private readonly NeedleIndex? _index;

    public ValueSearch(IEnumerable<Canary> canaries)
    {
        _values =
        [
            .. canaries.Where(CanFind).OrderBy(one => !one.Acked).DistinctBy(one => RowDigest.Of(one.Value.Span))
                .Take(NeedleIndex.MaximumNeedles),
        ];
        if (_values.Length > Few)
            _index = new NeedleIndex(NeedleChooser.Choose([.. _values.Select(one => one.Value)]));
    }

    public static bool CanFind(Canary canary) =>
        canary.Value.Length >= NeedleIndex.MinimumNeedle && DistinctiveValue.Is(canary.Value.Span);

    /// <param name="matches">The caller's buffer, since threads share this search.</param>
    public ImmutableArray<SealedValue> Find(ReadOnlySpan<byte> plain, List<Match> matches)
    {
        if (plain.Length < NeedleIndex.MinimumNeedle)
            return [];
        matches.Clear();
        _index?.Search(plain, matches);
        for (var number = 0; _index is null && number < _values.Length; number++)
        {
            var value = _values[number].Value.Span;
            if (plain.IndexOf(value[..Math.Min(value.Length, NeedleIndex.MaximumNeedle)]) is >= 0 and var position)
                matches.Add(new Match(number, position, Reversed: false));
        }

        matches.RemoveAll(match => match.Reversed);
        if (matches.Count == 0)
            return [];
        var found = ImmutableArray.CreateBuilder<SealedValue>(matches.Count);
        foreach (var (number, position, _) in matches)
            found.Add(new SealedValue(_values[number], position - (_index?.Offset(number) ?? 0)));
        return found.MoveToImmutable();
    }
}
