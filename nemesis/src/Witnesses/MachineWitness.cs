using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Nemesis.Witnesses;

/// <summary>Confirms that a clock or disk fault took effect by reading back the node's state.</summary>
internal static class MachineWitness
{
    /// <summary>The free space in bytes below which a disk counts as full.</summary>
    private const long Full = 1 << 20;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);

    public static Witness ClockMoved { get; } = ReadBack(
        async (node, stop) => await node.ReadClockOffsetAsync(stop) is { } offset && offset != TimeSpan.Zero,
        "its clock was offset",
        "did not show a clock offset");

    public static Witness DiskFilled { get; } = ReadBack(
        async (node, stop) => await node.ReadFreeSpaceAsync(stop) < Full, "its disk was full", "did not show a full disk");

    private static Witness ReadBack(Func<INode, CancellationToken, Task<bool>> holds, string seen, string missing) =>
        new(WitnessMoment.Injected, async (trace, stop) =>
        {
            foreach (var node in trace.Nodes)
            {
                if (!await Repeat.UntilAsync(token => holds(node, token), PollInterval, Timeout, trace.Scene.Time, stop))
                    return Observation.Missing($"{node.Id} {missing}");
            }

            return Observation.Seen(seen);
        });
}
