using System.Security.Cryptography;
using System.Text;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>
/// The script that starts the reference node of the tool package. NuGet makes it executable only for the user who
/// installed it, so each user runs a copy of their own, beside a link to the node.
/// </summary>
internal static class ToolLauncher
{
    /// <summary>Returns the path of a script that this user can execute.</summary>
    /// <param name="script">The script in the package.</param>
    /// <param name="dataFolder">The user's folder for application data; empty if there is none.</param>
    public static string Prepare(string script, string dataFolder)
    {
        if (OperatingSystem.IsWindows() || File.GetUnixFileMode(script).HasFlag(UnixFileMode.OtherExecute))
            return script;
        try
        {
            var package = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(script)))[..16];
            if (dataFolder.Length > 0 && FolderSpace.AllowsPrograms(dataFolder))
                return Copy(script, Directory.CreateDirectory(Path.Combine(dataFolder, "elastickv-jepsen", package)));
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // A service account may have no home that it can write to.
        }

        var temporary = Directory.CreateTempSubdirectory("elastickv-jepsen-");
        AppDomain.CurrentDomain.ProcessExit += (_, _) => temporary.Delete(recursive: true);
        return Copy(script, temporary);
    }

    private static string Copy(string script, DirectoryInfo folder)
    {
        var copy = Path.Combine(folder.FullName, Path.GetFileName(script));
        if (!File.Exists($"{copy}.dll"))
        {
            File.Copy(script, copy, overwrite: true);
            File.CreateSymbolicLink($"{copy}.dll", $"{script}.dll");
        }

        return copy;
    }
}
