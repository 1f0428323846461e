using System.ComponentModel;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>The program on this machine that has the operator's <c>encryption</c> commands.</summary>
/// <param name="Program">Its path.</param>
/// <param name="IsSubcommand">Whether it is a node's binary, in which they follow the word <c>admin</c>.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record AdminTool(string Program, bool IsSubcommand)
{
    public const string Name = "elastickv-admin";

    /// <summary>
    /// The one that the user named, else the node's own commands, else the tool beside the node's binary.
    /// </summary>
    internal static AdminTool? Find(string? named, string? binary, bool isInBinary)
    {
        var program = named ?? (isInBinary || binary is null ? binary : Path.Combine(binary, "..", Name));
        return program is not null && Path.GetFullPath(program) is var path && File.Exists(path)
            && File.GetUnixFileMode(path).HasFlag(UnixFileMode.UserExecute)
            ? new AdminTool(path, named is null && isInBinary)
            : null;
    }
}
