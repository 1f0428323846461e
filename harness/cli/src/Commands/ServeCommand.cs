using System.CommandLine;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Serving;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>serve</c>: serves the stored runs to a local browser.</summary>
internal static class ServeCommand
{
    private const int DefaultPort = 8080;

    public static Command Create()
    {
        var store = new Option<string>("--store") { Description = "Folder of all runs.", DefaultValueFactory = _ => StoreLocation.Default };
        var port = new Option<int>("--port") { Description = "Port on this machine's loopback address; 0 for a free one.", DefaultValueFactory = _ => DefaultPort };
        var archive = new ArchiveOption("--archive", "PostgreSQL database to read trends from. [default: the file archive.db in the store]");
        var command = new Command("serve", "Serve the store to a local browser until Ctrl-C: runs, causes, reports, files, trends, and two runs side by side.") { store, port, archive };
        command.SetAction((parsed, stop) => ServeAsync(parsed.GetRequiredValue(store), parsed.GetValue(port), archive.Read(parsed), parsed.InvocationConfiguration.Output, stop));
        return command;
    }

    private static async Task<int> ServeAsync(string store, int port, IArchive? archive, TextWriter output, CancellationToken stop)
    {
        if (!Directory.Exists(store))
            throw new BadInputException($"there is no store {store}: start a run first, or name another with --store.");
        if (port is < 0 or > ushort.MaxValue)
            throw new BadInputException($"--port {port} is out of range: give 1 to {ushort.MaxValue}, or 0 for a free one.");
        await using var server = await StartAsync(store, port, archive);
        output.WriteLine($"{server.Address} shows {Path.GetFullPath(store)}, until Ctrl-C");
        await output.FlushAsync(CancellationToken.None);
        try
        {
            await Task.Delay(Timeout.Infinite, stop);
        }
        catch (OperationCanceledException)
        {
            // Ctrl-C is the normal exit.
        }

        return ExitCode.Valid;
    }

    private static async Task<StoreServer> StartAsync(string store, int port, IArchive? archive)
    {
        try
        {
            return await StoreServer.StartAsync(store, archive, port);
        }
        catch (IOException e)
        {
            throw new BadInputException($"port {port} cannot be used: {e.Message} Name another with --port, or 0 for a free one.", e);
        }
    }
}
