using System.Diagnostics;

namespace Elastickv.Jepsen.Harness.Clusters.Volumes;

/// <summary>Runs the system's own tools for loop devices and mounts, which end at once.</summary>
internal static class SystemTool
{
    /// <summary>What it printed.</summary>
    /// <exception cref="IOException">It is missing or failed; the message holds what it said.</exception>
    public static async Task<string> RunAsync(string tool, params string[] arguments)
    {
        using var process = new Process { StartInfo = new ProcessStartInfo(tool, arguments) { UseShellExecute = false, RedirectStandardOutput = true, RedirectStandardError = true } };
        try
        {
            process.Start();
        }
        catch (System.ComponentModel.Win32Exception exception)
        {
            throw new IOException($"cannot run {tool}: {exception.Message}", exception);
        }

        var output = process.StandardOutput.ReadToEndAsync();
        var error = process.StandardError.ReadToEndAsync();
        await process.WaitForExitAsync();
        return process.ExitCode == 0 ? (await output).Trim() : throw new IOException($"{tool} {string.Join(' ', arguments)}: {(await error).Trim()}");
    }
}
