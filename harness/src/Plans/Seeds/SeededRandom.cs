namespace Elastickv.Jepsen.Harness.Plans.Seeds;

/// <summary>
/// A deterministic SplitMix64 generator, so that a seed gives the same plan on every .NET version. Not thread-safe:
/// give each thread its own <see cref="Fork"/>.
/// </summary>
internal sealed class SeededRandom(ulong seed)
{
    private const ulong Increment = 0x9E3779B97F4A7C15;
    private ulong _state = seed;

    public ulong NextUInt64()
    {
        var mixed = _state += Increment;
        mixed = (mixed ^ (mixed >> 30)) * 0xBF58476D1CE4E5B9;
        mixed = (mixed ^ (mixed >> 27)) * 0x94D049BB133111EB;
        return mixed ^ (mixed >> 31);
    }

    /// <summary>Returns a random integer from 0 to <paramref name="bound"/> - 1.</summary>
    public int Next(int bound)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(bound);
        return (int)Math.BigMul(NextUInt64(), (ulong)bound, out _);
    }

    /// <summary>Returns a random number in [0, 1).</summary>
    public double NextDouble() => (NextUInt64() >> 11) * (1.0 / (1UL << 53));

    public bool NextBoolean() => (NextUInt64() & 1) == 1;

    /// <summary>Returns a random duration between the inclusive bounds, in millisecond steps.</summary>
    public TimeSpan Between(TimeSpan least, TimeSpan most)
    {
        var milliseconds = (int)(most - least).TotalMilliseconds;
        return least + TimeSpan.FromMilliseconds(Next(milliseconds + 1));
    }

    public T Pick<T>(IReadOnlyList<T> choices) => choices[Next(choices.Count)];

    public void Shuffle<T>(IList<T> items)
    {
        for (var last = items.Count - 1; last > 0; last--)
        {
            var other = Next(last + 1);
            (items[last], items[other]) = (items[other], items[last]);
        }
    }

    /// <summary>Creates an independent generator seeded from this one.</summary>
    public SeededRandom Fork() => new(NextUInt64());
}
