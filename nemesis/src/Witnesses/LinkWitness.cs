using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Nemesis.Witnesses;

/// <summary>Confirms from link traffic counters that a network fault took effect.</summary>
internal static class LinkWitness
{
    public static Witness Cut { get; } = Witness.Of(WitnessMoment.Healed, trace =>
        trace.Growth(link => link.Blocked + link.Held + link.DroppedPackets) > 0
            ? Observation.Seen("traffic was blocked")
            : Observation.Missing("no traffic was blocked by the partition"));

    public static Witness Reset { get; } = Counted(link => link.Reset, "connections were reset");

    public static Witness Lost { get; } = Counted(link => link.DroppedPackets, "packets were dropped");

    public static Witness Delayed { get; } = Counted(link => link.Delayed, "bytes were delayed");

    public static Witness Duplicated { get; } = Counted(link => link.Duplicated, "packets were duplicated");

    private static Witness Counted(Func<LinkTraffic, long?> counter, string what) => Witness.Of(WitnessMoment.Healed, trace =>
        (trace.Growth(counter), trace.Growth(link => link.Forwarded)) switch
        {
            ( > 0 and var count, _) => Observation.Seen($"{count} {what}"),
            (null, > 0) => Observation.Seen("traffic crossed the affected links") with
            {
                Caveat = $"this driver does not count how many {what}",
            },
            _ => Observation.Missing($"no {what}"),
        });
}
