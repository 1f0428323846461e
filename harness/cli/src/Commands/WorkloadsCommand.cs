using System.CommandLine;
using Elastickv.Jepsen.Workloads;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>workloads</c>: everything that clients can do, one a line, the name first.</summary>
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
