using System.Globalization;
using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Nemesis.Links;

/// <summary>
/// Cumulative counts of dropped packets and blocked bytes. An increase proves that a partition had an effect.
/// </summary>
internal sealed record BlockedTraffic(long Packets, long Bytes)
{
    public static BlockedTraffic By(INetwork network)
    {
        var traffic = network.Traffic;
        return new BlockedTraffic(traffic.Sum(link => link.DroppedPackets), traffic.Sum(link => link.Blocked));
    }

    /// <summary>Formats the traffic dropped or blocked since an earlier reading.</summary>
    public string Since(BlockedTraffic earlier) => Packets > earlier.Packets
        ? string.Create(
            CultureInfo.InvariantCulture,
            $"{Packets - earlier.Packets} packets ({Bytes - earlier.Bytes} bytes) dropped")
        : string.Create(CultureInfo.InvariantCulture, $"{Bytes - earlier.Bytes} bytes held back");
}
