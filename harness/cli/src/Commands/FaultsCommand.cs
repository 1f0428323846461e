using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>faults</c>: lists the injectable faults, one per line.</summary>
internal static class FaultsCommand
{
    public static Command Create(ImmutableArray<Fault> faults)
    {
        var command = new Command("faults", "List the faults, with the names and groups that --faults accepts.");
        command.SetAction(parsed =>
        {
            foreach (var fault in faults)
                parsed.InvocationConfiguration.Output.WriteLine(
                    $"{fault.Name,-20} {fault.Group,-10} {fault.Description.Summary}{Limits(fault)}");
        });
        return command;
    }

    /// <summary>Describes why <c>--faults all</c> may omit a fault.</summary>
    private static string Limits(Fault fault) =>
        (fault.OnlyByName ? " In a classic plan only when named." : "")
        + (
            fault.ObstacleOn(MachineAbilities.OfProcesses) is { } obstacle
                ? $" Unavailable with --driver process: {obstacle.Reason}."
                : "");
}
