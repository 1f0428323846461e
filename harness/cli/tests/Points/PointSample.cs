using Elastickv.Jepsen.Harness.Clusters.Points;

namespace Elastickv.Jepsen.Cli.Tests.Points;

internal static class PointSample
{
    /// <summary>The table of a file <c>a.go</c> with a statement on each line, all in the function <c>f</c>.</summary>
    public static PointTable Create(params string[] lines) => new(string.Concat(lines.Select((line, index) =>
        $"a.go\tf\t{line.Split('(')[0]}\t{(line.StartsWith("os.", StringComparison.Ordinal) ? "disk" : "")}\t"
        + $"{index + 1}.1,{index + 1}.9\t{PointTable.HashLine(line)}\n")));
}
