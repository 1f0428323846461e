using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Canaries;

namespace Elastickv.Jepsen.Workloads.Mixes;

/// <summary>The random source, key names and unique values that a workload's generator uses. Not thread-safe.</summary>
internal sealed class WorkloadTools(WorkloadKind kind, SeededRandom random, CanaryCodec codec)
{
    public SeededRandom Random => random;

    /// <summary>Whether to reuse a fixed set of keys, so that a correct node's resource use stays constant.</summary>
    internal bool KeepsKeys { get; init; }

    /// <inheritdoc cref="Harness.Plans.Avoidance.AcrossGroups"/>
    internal bool AvoidsRequestsAcrossGroups { get; init; }

    public KeySpace Keys { get; internal init; } = new(kind.Letter);

    /// <summary>The lengths of the short non-canary values that <c>ShortValue</c> generates; empty for none.</summary>
    public ImmutableArray<int> ShortLengths { get; init; } = [];

    /// <summary>
    /// Returns, one time in three, a short value that starts like an envelope and is unique if long enough. Otherwise
    /// returns null.
    /// </summary>
    public string? ShortValue(OperationSlot slot)
    {
        if (ShortLengths.IsEmpty || random.Next(3) != 0)
            return null;
        var length = random.Pick(ShortLengths);
        return length == 0 ? "" : $"\u0001{slot.Index.ToString(CultureInfo.InvariantCulture).PadLeft(length - 1, '0')}"[..length];
    }

    /// <summary>Creates a canary value that is unique to this operation and key.</summary>
    public string Value(OperationSlot slot, int key) =>
        codec.Encode(new CanaryContent(slot.Index, key, checked((byte)slot.Phase), slot.Process) { Letter = kind.Letter });
}
