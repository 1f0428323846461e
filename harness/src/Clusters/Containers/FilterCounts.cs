using System.Globalization;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>The packet and byte counters of a set of iptables rules.</summary>
internal readonly record struct FilterCounts(long Packets, long Bytes)
{
    /// <summary>Counts all traffic received from a node, including dropped packets.</summary>
    public static FilterCounts Arrived(string saved, string node) => Sum(saved, words => words is ["-A", "INPUT", ..] && words[^1] == FilterRules.From(node));

    /// <summary>Counts the traffic from a node that was dropped since the chain was last replaced.</summary>
    public static FilterCounts Dropped(string saved, string node) => Sum(saved, words => words is ["-A", var chain, .., "DROP"] && chain == FilterRules.From(node));

    /// <summary>Counts the traffic to a node that was duplicated since the chain was last replaced.</summary>
    public static FilterCounts Duplicated(string saved, string node) =>
        Sum(saved, words => words is ["-A", var chain, .., "TEE", "--gateway", _] && chain == FilterRules.To(node));

    public static FilterCounts operator +(FilterCounts a, FilterCounts b) => new(a.Packets + b.Packets, a.Bytes + b.Bytes);

    public static FilterCounts operator -(FilterCounts a, FilterCounts b) => new(a.Packets - b.Packets, a.Bytes - b.Bytes);

    /// <param name="saved">What <c>iptables-save -c</c> wrote: one line a rule, <c>[packets:bytes] -A chain …</c>.</param>
    private static FilterCounts Sum(string saved, Func<string[], bool> chosen)
    {
        var sum = new FilterCounts();
        foreach (var line in saved.Split('\n'))
        {
            if (line.Split(' ', StringSplitOptions.RemoveEmptyEntries) is [['[', .. var counts, ']'], .. var rule] && chosen(rule))
                sum += Parse(counts);
        }

        return sum;
    }

    private static FilterCounts Parse(string counts) =>
        counts.Split(':') is [var packets, var bytes]
            ? new FilterCounts(long.Parse(packets, CultureInfo.InvariantCulture), long.Parse(bytes, CultureInfo.InvariantCulture))
            : throw new FormatException($"cannot parse the iptables counters '{counts}'");
}
