using System.Globalization;
using System.Text;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>
/// Generates one node's <c>iptables-restore</c> input. Each peer has an inbound chain that drops packets, which allows
/// one-way cuts, and an outbound chain that duplicates them.
/// </summary>
internal static class FilterRules
{
    private const string FromPrefix = "from-";
    private const string ToPrefix = "to-";
    private const string IsolationChain = "isolation";

    /// <summary>Returns the name of the iptables chain for packets from a node.</summary>
    public static string From(string node) => FromPrefix + node;

    /// <summary>Returns the name of the iptables chain for packets to a node.</summary>
    public static string To(string node) => ToPrefix + node;

    /// <summary>Returns the rules that create empty chains for all peers.</summary>
    public static string Setup(IEnumerable<FilterPeer> peers)
    {
        var filter = new StringBuilder(
            $"*filter\n:{IsolationChain} - [0:0]\n-A INPUT -j {IsolationChain}\n-A OUTPUT -j {IsolationChain}\n");
        var mangle = new StringBuilder("*mangle\n");
        foreach (var peer in peers)
        {
            filter.Append(CultureInfo.InvariantCulture, $":{FromPrefix}{peer.Node} - [0:0]\n-A INPUT -s {peer.Address} -j {FromPrefix}{peer.Node}\n");
            mangle.Append(CultureInfo.InvariantCulture, $":{ToPrefix}{peer.Node} - [0:0]\n-A POSTROUTING -d {peer.Address} -j {ToPrefix}{peer.Node}\n");
        }

        return $"{filter}COMMIT\n{mangle}COMMIT\n";
    }

    /// <summary>Returns the rules that atomically replace a peer's inbound chain.</summary>
    public static string Arriving(FilterPeer from, LinkFaults faults)
    {
        var rules = new StringBuilder();
        if (faults.Cut)
            rules.Append(CultureInfo.InvariantCulture, $"-A {FromPrefix}{from.Node} -j DROP\n");
        if (faults.Lost > 0)
            rules.Append(CultureInfo.InvariantCulture, $"-A {FromPrefix}{from.Node} {Share(faults.Lost)} -j DROP\n");
        return $"*filter\n:{FromPrefix}{from.Node} - [0:0]\n{rules}COMMIT\n";
    }

    /// <summary>Returns the rules that replace a peer's outbound chain.</summary>
    public static string Leaving(FilterPeer to, LinkFaults faults)
    {
        var rule = faults.Doubled > 0
            ? string.Create(CultureInfo.InvariantCulture, $"-A {ToPrefix}{to.Node} {Share(faults.Doubled)} -j TEE --gateway {to.Gateway ?? to.Address}\n")
            : "";
        return $"*mangle\n:{ToPrefix}{to.Node} - [0:0]\n{rule}COMMIT\n";
    }

    /// <summary>Returns the rules that drop all traffic with the given peers, independently of faults.</summary>
    public static string Isolation(IEnumerable<FilterPeer> peers)
    {
        var rules = peers.Select(peer =>
            $"-A {IsolationChain} -s {peer.Address} -j DROP\n-A {IsolationChain} -d {peer.Address} -j DROP\n");
        return $"*filter\n:{IsolationChain} - [0:0]\n{string.Concat(rules)}COMMIT\n";
    }

    private static string Share(double share) =>
        string.Create(CultureInfo.InvariantCulture, $"-m statistic --mode random --probability {share:0.######}");
}
