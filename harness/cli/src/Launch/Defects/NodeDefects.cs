using System.Collections.Immutable;
using System.ComponentModel;
using System.Diagnostics;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Launch.Defects;

/// <summary>
/// Queries the reference node's executable for its plantable bugs, since the suite shares no code with it.
/// </summary>
internal static class NodeDefects
{
    private const string Command = "defects";

    /// <summary>Returns all plantable defects, most severe first.</summary>
    /// <exception cref="BadInputException">The executable did not list them.</exception>
    public static async Task<ImmutableArray<PlantedDefect>> ListAsync(string binary, CancellationToken stop)
    {
        try
        {
            using var node = Process.Start(new ProcessStartInfo(binary, [Command]) { RedirectStandardOutput = true, RedirectStandardError = true, UseShellExecute = false })!;
            var errors = node.StandardError.ReadToEndAsync(stop);
            var lines = await node.StandardOutput.ReadToEndAsync(stop);
            await errors;
            await node.WaitForExitAsync(stop);
            if (node.ExitCode == 0)
                return [.. lines.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(PlantedDefect.Parse)];
        }
        catch (Exception exception) when (exception is Win32Exception or FormatException)
        {
            // Reported below.
        }

        throw new BadInputException(
            $"cannot list the planted defects of {binary}: build the reference node with make build, or reinstall the "
            + "suite.");
    }
}
