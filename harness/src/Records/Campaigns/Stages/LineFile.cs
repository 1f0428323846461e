using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Stages;

/// <summary>A list in a campaign's folder, with one item on each line. An empty list has no file.</summary>
internal static class LineFile
{
    public static ImmutableArray<string> Read(string folder, string name) =>
        Path.Combine(folder, name) is var path && File.Exists(path) ? [.. File.ReadLines(path)] : [];

    public static void Write(string folder, string name, ImmutableArray<string> lines)
    {
        if (lines.IsEmpty)
            File.Delete(Path.Combine(folder, name));
        else
            File.WriteAllLines(Path.Combine(folder, name), lines);
    }
}
