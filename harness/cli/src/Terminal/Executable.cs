using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Cli.Terminal;

/// <summary>The command name by which users invoke this program.</summary>
internal static class Executable
{
    public static string Name => OwnCommand.Name;
}
