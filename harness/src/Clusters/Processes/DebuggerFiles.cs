using System.Globalization;

namespace Elastickv.Jepsen.Harness.Clusters.Processes;

/// <summary>
/// Removes the debugger pipes and diagnostic socket that a killed .NET process leaves in the temporary folder.
/// </summary>
internal static class DebuggerFiles
{
    private static readonly string[] Kinds = ["clr-debug-pipe", "dotnet-diagnostic"];

    /// <summary>Deletes a dead process's files, identified by the PID and start time in their names.</summary>
    public static void RemoveOf(ProcessIdentity process)
    {
        foreach (var kind in Kinds)
        {
            foreach (var file in Directory.GetFiles(Path.GetTempPath(), string.Create(CultureInfo.InvariantCulture, $"{kind}-{process.Pid}-{process.StartTime}-*")))
                File.Delete(file);
        }
    }
}
