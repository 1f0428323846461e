using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>One occurrence of a trigger. Times are nanoseconds since the start of the run.</summary>
/// <param name="Nodes">The nodes that it concerns; empty for all.</param>
internal sealed record TriggerWindow(ImmutableArray<string> Nodes, long Begin, long End)
{
    public static TriggerWindow Always { get; } = new([], long.MinValue, long.MinValue);

    /// <summary>The time at which the trigger's effect ends, in nanoseconds since the run began.</summary>
    public long Until { get; init; } = long.MaxValue;

    /// <summary>The end time of the trigger's effect on each node that had to catch up.</summary>
    public IReadOnlyDictionary<string, long>? UntilOn { get; init; }

    public bool Concerns(string? node) => Nodes.IsEmpty || Nodes.Contains(node ?? "");

    public bool Covers(long time) => time >= Begin && time <= Until;

    public bool Covers(string? node, long time) => Concerns(node) && LastsOn(node, time);

    public bool LastsOn(string? node, long time) =>
        Covers(time) || (time >= Begin && time <= UntilOn?.GetValueOrDefault(node ?? "", Until));
}
