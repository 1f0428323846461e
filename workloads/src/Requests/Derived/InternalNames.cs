using System.Text;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Workloads.Names;

namespace Elastickv.Jepsen.Workloads.Requests.Derived;

/// <summary>Keys, and borders between groups, that lie among elastickv's own rows of Redis data.</summary>
internal static class InternalNames
{
    private static readonly string[] Prefixes =
    [
        .. Awkward.InternalPrefixes.Select(Encoding.ASCII.GetString), "!lst|itm|", "!lst|claim|", "!lst|meta|d|",
        "!hs|meta|", "!st|meta|", "!zs|meta|", "!zs|mem|", "!stream|entry|",
    ];

    /// <summary>Each prefix alone, and followed by the length of the usual key, as in a valid row.</summary>
    public static IEnumerable<string> Beginnings =>
        Prefixes.SelectMany(prefix => (string[])[prefix, $@"{prefix}\x00\x00\x00\x0b"]);

    public static RequestSequence Rename(RequestSequence sequence, string beginning)
    {
        return sequence with
        {
            Requests = [.. sequence.Requests.Select(Prefix)],
            FinalReads = [.. sequence.FinalReads.Select(Prefix)],
        };

        Request Prefix(Request one) =>
            one with { Arguments = one.Arguments.Replace("${ns}", beginning + "${ns}", StringComparison.Ordinal) };
    }

    /// <summary>
    /// A node with two groups, which get the prefixes at random. A row that is placed by its own name, and not by that
    /// of its key, is then likely to be in the wrong group. All other internal rows stay in the first.
    /// </summary>
    public static Route DrawBorders(SeededRandom random)
    {
        var starts = new SortedDictionary<string, int>(StringComparer.Ordinal) { [""] = 1 };
        foreach (var prefix in Prefixes.Append("t").Append("u"))
            (starts[prefix], starts[$"{prefix}~"]) = (1 + random.Next(2), 1);
        var all = starts.ToList();
        var ranges = all.Select((one, at) => $"{one.Key}:{all.ElementAtOrDefault(at + 1).Key}={one.Value}");
        return Route.TwoGroups with { Ranges = string.Join(',', ranges) };
    }
}
