using System.Net;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>A peer's addresses, as used in packet filter rules.</summary>
/// <param name="Address">The peer's address on the cluster network.</param>
/// <param name="Gateway">The next hop; null if the peer is on the same link.</param>
internal sealed record FilterPeer(string Node, IPAddress Address, IPAddress? Gateway = null);
