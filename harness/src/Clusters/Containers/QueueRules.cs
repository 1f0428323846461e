using System.Globalization;
using System.Text;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>
/// Generates <c>tc</c> scripts for a node's outbound traffic, with one class per delayed or rate-limited peer. Delays
/// have 20 % jitter, which reorders packets.
/// </summary>
internal static class QueueRules
{
    private const string Device = "eth0";
    private const string Unlimited = "10gbit";
    private const int FirstClass = 10;
    private const int JitterPart = 5;

    /// <summary>A command that succeeds if the kernel supports netem delays.</summary>
    public static string Probe { get; } = $"tc qdisc add dev lo root netem delay 1ms && tc qdisc del dev lo root";

    /// <summary>
    /// The command that prints the <c>tc</c> class counters, which reset whenever the queueing discipline is replaced.
    /// </summary>
    public static string Statistics { get; } = $"tc -s class show dev {Device}";

    /// <summary>Returns a script that replaces the node's whole queueing discipline.</summary>
    public static string Script(IReadOnlyList<(FilterPeer To, LinkFaults Faults)> links)
    {
        var script = new StringBuilder();
        script.Append(CultureInfo.InvariantCulture, $"tc qdisc del dev {Device} root 2>/dev/null || true\n");
        if (!links.Any(link => link.Faults.IsShaped))
            return script.ToString();
        script.Append("set -e\n");
        script.Append(CultureInfo.InvariantCulture, $"tc qdisc add dev {Device} root handle 1: htb default 1\n");
        script.Append(CultureInfo.InvariantCulture, $"tc class add dev {Device} parent 1: classid 1:1 htb rate {Unlimited}\n");
        foreach (var (index, (to, faults)) in links.Index().Where(link => link.Item.Faults.IsShaped))
            Append(script, to, faults, FirstClass + index);
        return script.ToString();
    }

    /// <summary>Returns the bytes sent through a link's <c>tc</c> class; 0 if the link is not shaped.</summary>
    /// <param name="statistics">The output of <see cref="Statistics"/>.</param>
    /// <param name="link">The link's position in the list that <see cref="Script"/> was given.</param>
    public static long ShapedBytes(string statistics, int link)
    {
        var name = string.Create(CultureInfo.InvariantCulture, $"1:{FirstClass + link}");
        var words = statistics.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries).AsSpan();
        var start = words.IndexOf(["class", "htb", name]);
        return start >= 0 && words[start..].IndexOf("Sent") is >= 0 and var sent
            ? long.Parse(words[start + sent + 1], CultureInfo.InvariantCulture)
            : 0;
    }

    private static void Append(StringBuilder script, FilterPeer to, LinkFaults faults, int number)
    {
        var rate = faults.BytesPerSecond > 0 ? string.Create(CultureInfo.InvariantCulture, $"{faults.BytesPerSecond * 8}bit") : Unlimited;
        script.Append(CultureInfo.InvariantCulture, $"tc class add dev {Device} parent 1: classid 1:{number} htb rate {rate}\n");
        if (faults.Delay > TimeSpan.Zero)
        {
            var (delay, jitter) = (faults.Delay.TotalMilliseconds, faults.Delay.TotalMilliseconds / JitterPart);
            script.Append(CultureInfo.InvariantCulture, $"tc qdisc add dev {Device} parent 1:{number} netem delay {delay:0.###}ms {jitter:0.###}ms\n");
        }

        script.Append(CultureInfo.InvariantCulture, $"tc filter add dev {Device} parent 1: protocol ip u32 match ip dst {to.Address}/32 flowid 1:{number}\n");
    }
}
