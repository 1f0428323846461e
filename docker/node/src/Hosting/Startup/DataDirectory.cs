using Elastickv.Node.Codecs;
using Elastickv.Node.Configuration;
using Elastickv.Node.Wal;

namespace Elastickv.Node.Hosting.Startup;

/// <summary>The folder of everything that a node keeps, <c>&lt;raftDataDir&gt;/&lt;raftId&gt;</c> (spec §12.5).</summary>
internal static class DataDirectory
{
    /// <summary>
    /// Refuses a folder that was written with one Raft group if there are now several, and the reverse. Their logs are
    /// in different places, so the node would found empty groups and hide its data. In its upstream profile it does
    /// just that, as elastickv does (U-120).
    /// </summary>
    public static void RequireSameLayout(NodeOptions options)
    {
        var root = Path.Combine(options.RaftDataDir, options.RaftId);
        if (options.Profile == NodeProfile.Upstream || !Directory.Exists(root) || HasLog(options.DataDirectory))
            return;
        string[] others = options.Groups.Length > 1 ? [root] : Directory.GetDirectories(root, "group-*");
        if (others.Any(HasLog))
            throw new RefusalException($"{root} holds other Raft groups; start with the --raftGroups that wrote it");

        static bool HasLog(string directory) => WalReader.Exists(Path.Combine(directory, DataNames.Log));
    }

    /// <exception cref="RefusalException">Creation failed.</exception>
    public static void Ensure(string path)
    {
        try
        {
            Directory.CreateDirectory(path);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new RefusalException($"the data directory {path} cannot be made: {error.Message} Name another with --raftDataDir.");
        }
    }
}
