using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Plans.Seeds;

namespace Elastickv.Jepsen.Workloads.Requests.Derived;

/// <summary>Generates key names and shard boundaries that fall among elastickv's internal Redis row keys.</summary>
internal static class InternalNames
{
    private static readonly string[] Prefixes = [.. RowNames.RedisPrefixes, .. RowNames.CollectionPrefixes];

    /// <summary>
    /// Key name prefixes that imitate elastickv's internal rows. Each appears with and without a typical length field.
    /// </summary>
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
    /// Creates a two-group topology that assigns the internal data prefixes at random, to expose rows routed by their
    /// own name instead of their user key.
    /// </summary>
    public static Route CreateRandomRanges(SeededRandom random)
    {
        var starts = new SortedDictionary<string, int>(StringComparer.Ordinal) { [""] = 1 };
        foreach (var prefix in Prefixes.Append("t").Append("u"))
            (starts[prefix], starts[$"{prefix}~"]) = (1 + random.Next(2), 1);
        var all = starts.ToList();
        var ranges = all.Select((one, at) => $"{one.Key}:{all.ElementAtOrDefault(at + 1).Key}={one.Value}");
        return Route.TwoGroups with { Ranges = string.Join(',', ranges) };
    }
}
