using System.Diagnostics;

namespace Elastickv.Jepsen.Harness.Clusters.Volumes;

/// <summary>Runs the system's own tools for loop devices and mounts.</summary>
internal static class SystemTool
{
    /// <summary>What it printed.</summary>
    /// <exception cref="IOException">It is missing or failed; the message holds what it said.</exception>
    public static Task<string> RunAsync(string tool, params string[] arguments) =>
        RunWithInputAsync(tool, arguments, new CancellationToken(canceled: true));

    /// <summary>The same, with an empty input that stays open until <paramref name="closeInput"/>.</summary>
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
        var output = process.StandardOutput.ReadToEndAsync(CancellationToken.None);
        var error = process.StandardError.ReadToEndAsync(CancellationToken.None);
        await process.WaitForExitAsync(CancellationToken.None);
        return process.ExitCode == 0 ? (await output).Trim() : throw new IOException($"{tool} {string.Join(' ', arguments)}: {(await error).Trim()}");
    }
}
