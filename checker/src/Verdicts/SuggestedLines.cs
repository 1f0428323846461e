using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>Merges the checkers' suggested format inventory entries into as few as possible.</summary>
internal static class SuggestedLines
{
    public static List<InventoryLine> Of(IEnumerable<CheckResult> results) => Merge(results.SelectMany(result =>
        result.Findings.Select(one => one.Addition).OfType<InventoryLine>()
            .Concat(result.NotTested.SelectMany(item => item.Lines))));

    public static List<InventoryLine> Of(IEnumerable<Untested> items) => Merge(items.SelectMany(item => item.Lines));

    private static List<InventoryLine> Merge(IEnumerable<InventoryLine> lines) =>
    [
        .. from line in lines
           from name in line.Names
           where LineRules.FindError(line, name) is null
           group line with { Names = [name] } by (line.Topic, name) into rivals
           from line in rivals.GroupBy(Rank).MinBy(same => same.Key)!
           group line by (line.Topic, line.Like, line.Is) into same
           orderby same.Key.Topic
           select same.First() with
           {
               Names = [.. Sort(same.SelectMany(line => line.Names))],
               Writes = same.First().Writes is null ? null : [.. Sort(same.SelectMany(line => line.Writes!.Value))],
               MaxBytes = same.First().MaxBytes is null ? null : AddLimits(same),
           },
    ];

    /// <summary>
    /// Ranks the inventory lines that checkers suggest for one name; the lowest wins. A <c>replicated</c> line is the
    /// least specific and ranks last.
    /// </summary>
    private static int Rank(InventoryLine line) => line.Is switch
    {
        null => 0,
        InventoryLine.Metadata => 1,
        InventoryLine.Local => 2,
        _ => 3,
    };

    private static int AddLimits(IEnumerable<InventoryLine> lines) => Math.Min(
        InventoryLine.MaxMetadataBytes,
        lines.GroupBy(line => line.Names[0], StringComparer.Ordinal).Sum(same => same.Max(line => line.MaxBytes ?? 0)));

    private static IEnumerable<string> Sort(IEnumerable<string> names) =>
        names.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal);
}
