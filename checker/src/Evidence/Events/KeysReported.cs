using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A node's report of the cluster's key state. Fields missing from its reply are null.</summary>
/// <param name="Probe">The name of the probe that asked.</param>
/// <param name="Keys">The ids of all keys.</param>
[EventType("keys-reported")]
internal sealed record KeysReported(string Probe, uint ActiveStorage, uint ActiveRaft, ImmutableArray<uint> Keys)
    : EventData
{
    /// <summary>The node's applied index before the request.</summary>
    public ulong From { get; init; }

    /// <summary>An upper bound on the node's last log index at the time of its reply.</summary>
    public ulong Until { get; init; }

    public bool? StorageEnvelope { get; init; }

    public ulong? RaftCutover { get; init; }

    /// <summary>The full node id that <see cref="Epochs"/> is about.</summary>
    public ulong? Writer { get; init; }

    /// <summary>The writer's registered epoch under each key.</summary>
    public ImmutableSortedDictionary<uint, uint>? Epochs { get; init; }

    public override string Describe() =>
        $"keys {string.Join(", ", Keys.Order())}; active {ActiveStorage} and {ActiveRaft}"
        + (StorageEnvelope is { } isOn ? $"; storage envelope {(isOn ? "on" : "off")}" : "")
        + (RaftCutover is { } cutover ? $"; raft cutover {cutover}" : "")
        + string.Concat(Epochs?.Select(row => $"; epoch {row.Value} under key {row.Key}") ?? []);
}
