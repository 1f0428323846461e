using Elastickv.Jepsen.Harness.Plans.Seeds;

namespace Elastickv.Jepsen.Workloads.Mixes;

/// <summary>
/// Chooses keys from a small rotating set, so that clients contend but each key's history stays short enough to check.
/// A key is retired after many uses or indeterminate operations. Not thread-safe.
/// </summary>
internal sealed class HotKeys(SeededRandom random)
{
    private const int Width = 5;
    private const int MaxUnknown = 10;
    private const int LookBack = 8;

    private readonly Use[] _hot = [.. Enumerable.Range(0, Width).Select(number => new Use { Key = number })];

    /// <summary>The number of operations on a key before it is replaced by a new one.</summary>
    public int MaxUses { get; init; } = 120;

    /// <summary>The number of keys used so far. Keys are numbered from 0.</summary>
    public int Count { get; private set; } = Width;

    public int Next()
    {
        var place = random.Next(Width);
        var key = _hot[place].Key;
        if (++_hot[place].Times >= MaxUses)
            Replace(place);
        return key;
    }

    /// <summary>
    /// Picks a key to read. One read in <see cref="LookBack"/> chooses among all keys ever used, so that old data is
    /// also checked during faults.
    /// </summary>
    public int NextToRead() => random.Next(LookBack) == 0 ? random.Next(Count) : Next();

    /// <summary>Counts an indeterminate operation on a key, and retires the key if it has too many.</summary>
    public void AddUnknown(int key)
    {
        var place = Array.FindIndex(_hot, use => use.Key == key);
        if (place >= 0 && ++_hot[place].Unknown >= MaxUnknown)
            Replace(place);
    }

    private void Replace(int place) => _hot[place] = new Use { Key = Count++ };

    private struct Use
    {
        public required int Key { get; init; }

        public int Times;
        public int Unknown;
    }
}
