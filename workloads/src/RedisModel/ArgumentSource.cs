using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Harness.Plans.Seeds;

namespace Elastickv.Jepsen.Workloads.RedisModel;

/// <summary>
/// Generates random arguments for a Redis command from small pools. Edge cases such as duplicate arguments occur only
/// on private keys, since on shared keys an incompatibility would look like an inconsistency.
/// </summary>
/// <param name="keys">The keys; the first is the one that the command is mainly for.</param>
/// <param name="canary">Makes a unique value.</param>
internal sealed class ArgumentSource(SeededRandom random, ImmutableArray<string> keys, Func<string> canary)
{
    /// <summary>The timeout of blocking commands, well below the client's request timeout.</summary>
    public const int BlockMilliseconds = 50;

    public static readonly ImmutableArray<string> Names = ["f", "g", "h"];

    private static readonly ImmutableArray<string> Values = ["a", "b", "", "1", "-7"];
    private static readonly ImmutableArray<string> Scores = ["-1", "0", "1", "1.5", "2"];

    private readonly List<string> _keys = [];
    private readonly List<string> _names = [];

    public bool IsPrivate { get; init; }

    /// <summary>
    /// Whether to generate command options. Off in scripts, for which elastickv has separate implementations with
    /// unknown option support.
    /// </summary>
    public bool AllowsOptions { get; init; } = true;

    /// <summary>Whether a TTL may end during the run. Private keys need none: they are not read again.</summary>
    public bool Expires { get; init; }

    /// <summary>If positive, the number of elements of a command that takes several.</summary>
    public int Size { get; init; }

    /// <summary>A number that grows with time, for ids of stream entries.</summary>
    public long Clock { get; init; }

    /// <summary>The distinct keys generated so far.</summary>
    public IEnumerable<string> UsedKeys => _keys.Distinct(StringComparer.Ordinal);

    public string Key() => Draw(_keys, _keys.Count == 0 ? [keys[0]] : keys);

    public string[] Keys() => random.NextBoolean() ? [Key()] : [Key(), Key()];

    /// <summary>Picks a field or member name. Never a canary, because names go into unencrypted row keys.</summary>
    public string Name() => Size > 0 ? $"n{Integer(0, Size * 4)}" : Draw(_names, Names);

    /// <summary>Picks a value to store: a canary, a common value, or an integer in bulk commands.</summary>
    public string Value() => Size > 0 ? Integer(0, Size) : random.NextBoolean() ? canary() : CommonValue();

    /// <summary>A value that is likely to be stored already.</summary>
    public string CommonValue() =>
        IsPrivate && random.Next(10) == 0 ? Format(long.MaxValue) : random.Pick(Values);

    public string Integer(int least, int most) => Format(least + random.Next(most - least + 1));

    public string Index() => Integer(-3, 3);

    public string Score() => IsPrivate && random.Next(10) == 0 ? Pick("inf", "-inf") : random.Pick(Scores);

    public string Bound(string infinite) => random.Next(3) == 0 ? infinite : Pick("", "(") + random.Pick(Scores);

    /// <summary>Picks a TTL in the given unit.</summary>
    public string Ttl(int unitMilliseconds) =>
        Format((!Expires || random.NextBoolean() ? 1_000_000 : 1000 + random.Next(1000)) / unitMilliseconds);

    public string NewId() => $"{Format(Clock)}-{Integer(1, 3)}";

    public string IdBound(string infinite) => random.NextBoolean() ? infinite : Pick("", "(") + OldId();

    public string OldId() => $"{Format(Math.Max(1, Clock - random.Next(IsPrivate ? 4 : 200)))}-{Integer(1, 3)}";

    public string Pick(params string[] words) => random.Pick(words);

    /// <summary>Generates one to three argument groups, or <c>Size</c> of them if that is set.</summary>
    public IEnumerable<string> Several(Func<string[]> group) =>
        Enumerable.Range(0, Size > 0 ? Size : 1 + random.Next(Names.Length)).SelectMany(_ => group());

    /// <summary>Returns the words of a random option one time in three, and otherwise none.</summary>
    public string[] Option(params string[] options) =>
        AllowsOptions && Size == 0 && random.Next(3) == 0 ? random.Pick(options).Split(' ') : [];

    private static string Format(long number) => number.ToString(CultureInfo.InvariantCulture);

    private string Draw(List<string> drawn, ImmutableArray<string> pool)
    {
        drawn.Add(random.Pick(IsPrivate ? pool : pool.RemoveAll(drawn.Contains)));
        return drawn[^1];
    }
}
