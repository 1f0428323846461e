using System.CommandLine;
using Elastickv.Jepsen.Workloads;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>workloads</c>: lists the client workloads, one per line.</summary>
internal static class WorkloadsCommand
{
    public static Command Create()
    {
        var command = new Command("workloads", "List the client workloads, with the names that --workload accepts.");
        command.SetAction(parsed =>
        {
            foreach (var workload in WorkloadCatalogue.All)
                parsed.InvocationConfiguration.Output.WriteLine($"{workload.Name,-20} {workload.Summary}");
        });
        return command;
    }
}
