using System.Diagnostics;

namespace Elastickv.Jepsen.Harness.Clusters.Volumes;

/// <summary>Runs the system's own tools for loop devices and mounts.</summary>
internal static class SystemTool
{
    /// <summary>Runs a tool and returns its trimmed standard output.</summary>
    /// <exception cref="IOException">
    /// The tool is missing or failed. The message includes its standard error.
    /// </exception>
    public static Task<string> RunAsync(string tool, params string[] arguments) =>
        RunWithInputAsync(tool, arguments, new CancellationToken(canceled: true));

    /// <summary>
    /// Runs a tool, keeping its standard input open until <paramref name="closeInput"/> is cancelled, and returns its
    /// output.
    /// </summary>
    public static async Task<string> RunWithInputAsync(string tool, string[] arguments, CancellationToken closeInput)
    {
        using var process = new Process();
        process.StartInfo = new ProcessStartInfo(tool, arguments)
        {
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        try
        {
            process.Start();
        }
        catch (System.ComponentModel.Win32Exception exception)
        {
            throw new IOException($"cannot run {tool}: {exception.Message}", exception);
        }

        await using var input = process.StandardInput.BaseStream;
        await using var closing = closeInput.Register(input.Close);
        var (output, error) = await process.ReadAllTextAsync(CancellationToken.None);
        await process.WaitForExitAsync(CancellationToken.None);
        return process.ExitCode == 0
            ? output.Trim()
            : throw new IOException($"{tool} {string.Join(' ', arguments)}: {error.Trim()}");
    }
}
