using System.CommandLine;
using System.Globalization;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters.Containers;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Clusters.Local;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>clean</c>: removes the processes, mounts and Docker resources that killed runs left behind.</summary>
internal static class CleanCommand
{
    public static Command Create()
    {
        var all = new Option<bool>("--all") { Description = "Also removes the containers of runs that are in progress or were started from other machines." };
        var discard = ClusterOptions.DiscardDisks();
        var command = new Command(
            "clean",
            "Stop the processes and remove the containers, networks and volumes that killed runs left behind. Their "
                + "disks are saved to their run folders.") { all, discard };
        command.SetAction((parsed, stop) => CleanAsync(parsed.GetValue(all), !parsed.GetValue(discard), parsed.InvocationConfiguration.Output, stop));
        return command;
    }

    private static async Task<int> CleanAsync(bool all, bool saveDisks, TextWriter output, CancellationToken stop)
    {
        var killed = await KilledSuites.CleanUpAsync(ProcessRegistry.DefaultFolder);
        output.WriteLine(string.Create(CultureInfo.InvariantCulture, $"processes ended: {killed.Processes}"));
        output.WriteLine(string.Create(CultureInfo.InvariantCulture, $"mounts removed: {killed.Volumes}"));
        foreach (var line in await ContainersAsync(all, saveDisks, stop))
            output.WriteLine(line);
        return ExitCode.Valid;
    }

    private static async Task<IReadOnlyList<string>> ContainersAsync(bool all, bool saveDisks, CancellationToken stop)
    {
        EngineClient engine;
        try
        {
            engine = await EngineClient.ConnectAsync(EngineAddress.FromEnvironment(), TimeProvider.System, stop);
        }
        catch (EngineException e)
        {
            return [$"containers: {e.Message}"];
        }

        using (engine)
        {
            var leftovers = new Leftovers(engine);
            var (things, notes) = await leftovers.RemoveDeadRunsAsync(saveDisks, stop);
            if (all)
                things += await leftovers.RemoveAllRunsAsync(stop);
            return [.. notes, string.Create(CultureInfo.InvariantCulture, $"containers, networks and volumes removed at {engine.Address}: {things}")];
        }
    }
}
