using System.CommandLine;
using System.Net;
using System.Net.Sockets;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Cli.Commands.Help;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Cli.Tools.Audits;
using Elastickv.Jepsen.Harness.Records.Replay;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>populate</c>: writes known values to a running cluster, and saves them for <c>audit</c>.</summary>
internal static class PopulateCommand
{
    private const string Summary = "Write known values through the Redis port of a running test cluster, and save "
        + "them, so that audit can search its disks for cleartext.";

    private static readonly string Details = $"""
        It writes {KnownValues.Count} random strings, list items, hash values and stream entries, and leaves them there.
        Their keys are new, and begin with "{KnownValues.KeyPrefix}". Run it once encryption is on, and before any
        restart that the audit should cover.
        """;

    public static DetailedCommand Create()
    {
        var address = new Argument<string>("address") { Description = "HOST:PORT of any node's Redis port." };
        var file = new Option<string>("--canaries")
        {
            Description = "The file to write the values to. It is replaced.",
            HelpName = "FILE",
            Required = true,
        };
        var phase = new Option<string>("--phase")
        {
            Description = $"How far the rollout is: {Phase.Phase2} after both cutovers, or {Phase.Phase1} if only the "
                + "store is encrypted.",
            DefaultValueFactory = _ => Phase.Phase2,
        }.AcceptOnlyFromAmong(Phase.Phase1, Phase.Phase2);
        var command = new DetailedCommand("populate", Summary, Details) { address, file, phase };
        command.SetAction(async (parsed, stop) =>
        {
            var (output, path) = (parsed.InvocationConfiguration.Output, parsed.GetRequiredValue(file));
            var server = await ResolveAsync(parsed.GetRequiredValue(address), stop);

            // A failure leaves an empty file, which audit refuses, and never the values of an earlier cluster.
            await using var stream = CreateFile(path);
            using var writer = new CanaryWriter(stream);
            var values = new KnownValues(server, parsed.GetRequiredValue(phase), TimeProvider.System);
            writer.Append([.. await values.WriteAsync(output, stop)]);
            output.WriteLine($"wrote {KnownValues.Count} values to {server}. Once the nodes have exited:");
            output.WriteLine(
                $"  {Executable.Name} audit FOLDER --kek FILE --canaries {ErrorLine.Of(ShellWords.Quote(path))}");
            return ExitCode.Valid;
        });
        return command;
    }

    private static async Task<IPEndPoint> ResolveAsync(string address, CancellationToken stop)
    {
        if (!Uri.TryCreate($"tcp://{address}", UriKind.Absolute, out var uri) || uri.Port <= 0)
            throw new BadInputException($"{address} is not an address: write HOST:PORT, with a node's Redis port.");
        try
        {
            var found = await Dns.GetHostAddressesAsync(uri.IdnHost, stop);
            return new IPEndPoint(found.OrderBy(one => one.AddressFamily).First(), uri.Port);
        }
        catch (Exception failure) when (failure is SocketException or ArgumentException or InvalidOperationException)
        {
            throw new BadInputException($"{uri.Host} is not a known host: write a node's address.", failure);
        }
    }

    private static FileStream CreateFile(string path)
    {
        try
        {
            return File.Create(path);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new BadInputException($"cannot write {path}: {failure.Message} Name another file.", failure);
        }
    }
}
