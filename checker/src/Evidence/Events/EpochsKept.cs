using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>
/// Records a stopped node's nonce epoch for each data key, before the node restarts with a repaired sidecar.
/// </summary>
/// <param name="Sidecar">Those in the last sidecar that the node wrote itself.</param>
/// <param name="Registered">Those in the leader's writer registry.</param>
[EventType(Note)]
internal sealed record EpochsKept(
    ImmutableSortedDictionary<uint, ushort> Sidecar, ImmutableSortedDictionary<uint, uint> Registered) : EventData
{
    public const string Note = "epochs-kept";

    public override string Describe() =>
        $"in its sidecar: {string.Join(", ", Sidecar.Select(key => $"{key.Key}={key.Value}"))}; "
        + $"registered: {string.Join(", ", Registered.Select(key => $"{key.Key}={key.Value}"))}";
}
