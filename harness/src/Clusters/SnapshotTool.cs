using Elastickv.Jepsen.Harness.Clusters.Builds;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>
/// The program on this machine that publishes a node's snapshots and restores data folders from them.
/// </summary>
/// <param name="Program">The path of the executable.</param>
/// <param name="RunDirectory">The folder of the run whose captures it works on.</param>
internal sealed record SnapshotTool(string Program, string RunDirectory)
{
    public const string Name = "elastickv-snapshot-offload";

    /// <summary>Locates the snapshot tool: built into the node's binary, beside that binary, or on the PATH.</summary>
    internal static SnapshotTool? Find(bool isInBinary, string? binary, string runDirectory)
    {
        var program = (Environment.GetEnvironmentVariable("PATH") ?? "")
            .Split(':', StringSplitOptions.RemoveEmptyEntries)
            .Prepend(Path.GetDirectoryName(binary))
            .Select(folder => folder is null ? null : Path.Combine(folder, Name))
            .Prepend(isInBinary ? binary : null)
            .FirstOrDefault(path => path is not null && File.Exists(NamedBuilds.Locate(path)));
        return program is null ? null : new SnapshotTool(Path.GetFullPath(program), Path.GetFullPath(runDirectory));
    }
}
