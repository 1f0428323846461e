using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters.Builds;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>The local executable that provides the <c>encryption</c> admin commands.</summary>
/// <param name="Program">The path of the executable.</param>
/// <param name="IsSubcommand">
/// Whether the executable is the node binary, which has the commands under <c>admin</c>.
/// </param>
internal sealed record AdminTool(string Program, bool IsSubcommand)
{
    public const string Name = ToolCommands.Admin;

    /// <summary>
    /// Locates the tool: the path given by the user, else the node binary if it has the commands, else
    /// <c>elastickv-admin</c> beside it. Returns null if that file is not an executable.
    /// </summary>
    internal static AdminTool? Find(string? named, string? binary, bool isInBinary)
    {
        var program = named ?? (isInBinary || binary is null ? binary : Path.Combine(binary, "..", Name));
        if (program is null)
            return null;
        var path = Path.GetFullPath(program);
        var file = NamedBuilds.Locate(path);
        return File.Exists(file) && File.GetUnixFileMode(file).HasFlag(UnixFileMode.UserExecute)
            ? new AdminTool(path, named is null && isInBinary)
            : null;
    }
}
