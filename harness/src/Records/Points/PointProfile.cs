using System.Collections;
using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters.Points;

namespace Elastickv.Jepsen.Harness.Records.Points;

/// <summary>The statements that a campaign executed, stored as a profile for <c>go tool cover</c>.</summary>
/// <param name="Blocks">Each statement's file and range, in the order of the build's table.</param>
internal sealed record PointProfile(ImmutableArray<(string Range, bool Executed)> Blocks)
{
    private const string FileName = "points.cover";
    private const string Hit = " 1 1", Miss = " 1 0";

    public static PointProfile Of(PointTable table, BitArray executed) =>
        new([.. table.Points.Select(point => ($"./{point.Site.File}:{point.Range}", executed[point.Id]))]);

    /// <summary>Combines the profiles in the shards' folders. Returns null if they have none.</summary>
    public static PointProfile? Merge(IEnumerable<string> folders)
    {
        ImmutableArray<(string, bool)> blocks =
        [
            .. from path in folders.Select(folder => Path.Combine(folder, FileName))
               where File.Exists(path)
               from line in File.ReadLines(path).Index()
               let isHit = line.Item.EndsWith(Hit, StringComparison.Ordinal)
               where isHit || line.Item.EndsWith(Miss, StringComparison.Ordinal)
               group isHit by (line.Index, Range: line.Item[..^Hit.Length]) into same
               select (same.Key.Range, same.Contains(value: true)),
        ];
        return blocks.IsEmpty ? null : new(blocks);
    }

    public void Write(string folder) => File.WriteAllLines(
        Path.Combine(folder, FileName),
        Blocks.Select(block => block.Range + (block.Executed ? Hit : Miss)).Prepend("mode: set"));

    public string Describe() => $"the campaign executed {Blocks.Count(block => block.Executed)} of {Blocks.Length} "
        + $"statements; in the node's checkout, go tool cover reads {FileName}";
}
