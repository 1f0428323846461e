using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Canaries;

namespace Elastickv.Jepsen.Workloads.Mixes;

/// <summary>What a workload is made with. Not for several threads at once.</summary>
/// <param name="kind">The workload.</param>
/// <param name="random">A source of its own.</param>
/// <param name="codec">Makes the run's canaries.</param>
public sealed class WorkloadTools(WorkloadKind kind, SeededRandom random, CanaryCodec codec)
{
    public SeededRandom Random => random;

    /// <summary>Whether to stay with the same keys, so that a correct node has no reason to hold more.</summary>
    internal bool KeepsKeys { get; init; }

    public KeySpace Keys { get; internal init; } = new(kind.Letter);

    /// <summary>How long every third value is that need not be found on a disk: shorter than an envelope's header and tag. None if all are to be found.</summary>
    public ImmutableArray<int> ShortLengths { get; init; } = [];

    /// <summary>Now and then a short value, which begins as an envelope does and is unique where it has room for that; else null.</summary>
    public string? ShortValue(OperationSlot slot)
    {
        if (ShortLengths.IsEmpty || random.Next(3) != 0)
            return null;
        var length = random.Pick(ShortLengths);
        return length == 0 ? "" : $"\u0001{slot.Index.ToString(CultureInfo.InvariantCulture).PadLeft(length - 1, '0')}"[..length];
    }

    /// <summary>A value that an operation writes to a key, and that no other operation and key have.</summary>
    public string Value(OperationSlot slot, int key) =>
        codec.Encode(new CanaryContent(slot.Index, key, checked((byte)slot.Phase), slot.Process) { Letter = kind.Letter });
}
