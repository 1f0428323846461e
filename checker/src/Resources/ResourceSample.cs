using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Checker.Resources;

/// <summary>A line of <c>resources.jsonl</c>: a sample of one node, or of the machine.</summary>
/// <param name="Time">Nanoseconds since the start of the run.</param>
internal sealed record ResourceSample(long Time)
{
    public string? Node { get; init; }

    public ResourceUse? Use { get; init; }

    /// <summary>How long reading <see cref="Use"/> took, which bounds what it cost the suite and the node.</summary>
    public double? ReadSeconds { get; init; }

    /// <summary>The cumulative time since boot in which some task waited for a processor.</summary>
    public double? CpuPressureSeconds { get; init; }

    /// <summary>The cumulative time since boot in which some task waited for I/O.</summary>
    public double? IoPressureSeconds { get; init; }

    /// <summary>How many processors the suite and its nodes may use.</summary>
    [JsonInclude]
    internal int? Processors { get; init; }
}
