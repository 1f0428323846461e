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
            var node = await Process.RunAndCaptureTextAsync(binary, [Command], stop);
            var lines = node.StandardOutput.Split('\n', StringSplitOptions.RemoveEmptyEntries);
            if (node.ExitStatus.ExitCode == 0)
                return [.. lines.Select(PlantedDefect.Parse)];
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
