using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Registry;

/// <summary>
/// A sidecar is never behind the writer registry: its node would reuse nonces, or refuse to start. A repair raises the
/// epochs, so only the timeline shows this of a sidecar that the suite has replaced.
/// </summary>
internal static class KeptEpochs
{
    public static IEnumerable<Finding> Check(IEnumerable<RunEvent> timeline) =>
        from recorded in timeline
        where recorded is { Data: EpochsKept { Sidecar: not null, Registered: not null }, Nodes: [_] }
        let kept = (EpochsKept)recorded.Data!
        from own in kept.Sidecar
        where kept.Registered.GetValueOrDefault(own.Key) > own.Value
        select new Finding(
            "epoch-behind",
            $"before the suite replaced it, the sidecar of {recorded.Nodes[0]} had epoch {own.Value} under key "
            + $"{own.Key}, but epoch {kept.Registered[own.Key]} was registered")
        {
            Node = recorded.Nodes[0],
            Time = recorded.Time,
            Key = $"keys.{own.Key}.local_epoch",
        };
}
