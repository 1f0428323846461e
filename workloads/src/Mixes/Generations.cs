using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Mixes;

/// <summary>
/// Rotates the shared key groups of a model-based workload. A group is retired once it has a few pending or
/// indeterminate writes, since the linearizability search is exponential in those. Names with a dot denote private
/// keys. Not thread-safe.
/// </summary>
internal sealed class Generations(KeySpace keys, SeededRandom random)
{
    private const int Width = 4;
    private const int MaxUses = 70;
    private const double RacingWrites = 0.2;

    /// <summary>One read in this many chooses among all key groups, including retired ones.</summary>
    private const int LookBack = 8;

    private readonly Generation[] _hot =
        [.. Enumerable.Range(0, Width).Select(number => new Generation(keys.Name(number)))];
    private int _count = Width;

    /// <summary>How many writes of a group may be in flight or have an unknown outcome.</summary>
    public int MaxUndecided { get; init; } = 4;

    public static bool IsShared(Invocation invocation) => !invocation.Key!.Contains('.', StringComparison.Ordinal);

    /// <summary>Returns the name of a key group that only one operation uses.</summary>
    public string Private(OperationSlot slot) => FormattableString.Invariant($"{keys.Letter}{slot.Index}.own");

    public string Next() => random.Pick(_hot).Name;

    public string NextToRead() => random.Next(LookBack) == 0 ? keys.Name(random.Next(_count)) : Next();

    /// <summary>
    /// Returns the probability of sending an operation twice concurrently. It is zero except for a write to an active
    /// key group that has no unresolved write.
    /// </summary>
    public double RaceShare(Invocation invocation) =>
        invocation.Function != FunctionName.Read
        && Array.Exists(_hot, hot => hot.Name == invocation.Key && hot.Undecided == 0)
            ? RacingWrites
            : 0;

    public void Invoked(Invocation invocation)
    {
        if (Array.FindIndex(_hot, hot => hot.Name == invocation.Key) is not (>= 0 and var place))
            return;
        var generation = _hot[place];
        generation.Undecided += invocation.Function == FunctionName.Read ? 0 : 1;
        if (++generation.Uses >= MaxUses || generation.Undecided >= MaxUndecided)
            _hot[place] = new Generation(keys.Name(_count++));
    }

    public void Completed(Invocation invocation, Completion completion)
    {
        if (invocation.Function != FunctionName.Read
            && completion.Type != OperationType.Info
            && Array.Find(_hot, hot => hot.Name == invocation.Key) is { } generation)
            generation.Undecided--;
    }

    private sealed class Generation(string name)
    {
        public string Name => name;

        public int Uses { get; set; }

        public int Undecided { get; set; }
    }
}
