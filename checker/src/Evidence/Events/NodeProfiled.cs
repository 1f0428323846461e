using System.Collections.Immutable;
using System.Globalization;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>What the build under test supports and how fast it is, as probed before the plan ran.</summary>
/// <param name="ElectionMilliseconds">How long the cluster may need to replace a lost leader.</param>
/// <param name="WriteMilliseconds">How long an uncontended write through the leader takes.</param>
[EventType("node-profiled")]
internal sealed record NodeProfiled(double ElectionMilliseconds, double WriteMilliseconds) : EventData
{
    public const string Note = "node-profile";

    /// <summary>The admin calls that the node answered with gRPC Unimplemented.</summary>
    public ImmutableArray<string> UnimplementedCalls { get; init; } = [];

    /// <summary>The flags that the node's <c>--help</c> lists, without dashes.</summary>
    public ImmutableArray<string> Flags { get; init; } = [];

    public override string Describe() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"an election takes up to {ElectionMilliseconds / 1000:0.0} s, a write {WriteMilliseconds:0.#} ms")
        + (UnimplementedCalls.IsEmpty ? "" : $"; not implemented: {string.Join(", ", UnimplementedCalls)}");
}
