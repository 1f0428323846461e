using Elastickv.Node.Admin.Recovery;
using Elastickv.Node.Configuration;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Logging;
using Elastickv.Node.Transport.Rpc;

namespace Elastickv.Node.Admin.CommandLine;

/// <summary>
/// A command that runs no node: <c>resync-sidecar</c>, <c>health</c>, <c>publish</c>, <c>restore</c> or <c>admin
/// encryption …</c>. Exits with 0, 1 (one line on stderr) or 2 (usage).
/// </summary>
public sealed class OfflineCommand
{
    private const int Success = 0;
    private const int Failure = 1;
    private const int BadUsage = 2;

    private readonly Func<RpcClient, TimeProvider, TextWriter, Task> _run;
    private readonly Action<TextWriter> _usage;

    private OfflineCommand(Func<RpcClient, TimeProvider, TextWriter, Task> run, Action<TextWriter> usage) => (_run, _usage) = (run, usage);

    /// <summary>Returns the command that the arguments select, or null for a normal node start.</summary>
    public static OfflineCommand? Find(IReadOnlyList<string> arguments, Func<ResyncOptions, SidecarFile>? sidecarOf = null) => arguments.ToArray() switch
    {
        ["resync-sidecar", .. var rest] => Resync(rest, sidecarOf),
        ["admin", "encryption", "resync-sidecar", .. var rest] => Resync(rest, sidecarOf),
        ["publish", .. var rest] => new OfflineCommand(
            (_, _, output) => output.WriteLineAsync(OffloadCommand.Publish(rest)), OffloadCommand.WriteUsage),
        ["restore", .. var rest] => new OfflineCommand(
            (_, _, _) => Task.Run(() => OffloadCommand.Restore(rest)), OffloadCommand.WriteUsage),
        ["health"] => new OfflineCommand((_, time, _) => HealthCommand.RunAsync(time), output => output.WriteLine("Usage of elastickv-node health: no flags")),
        ["admin", "encryption", .. var rest] => new OfflineCommand(
            (rpc, _, output) => new EncryptionCommand(rpc, output).RunAsync(rest), output => EncryptionCommand.WriteUsage(output, rest)),
        ["admin", "raft", .. var rest] => new OfflineCommand(
            (rpc, _, output) => RaftCommand.RunAsync(rpc, rest, output), output => output.WriteLine(RaftCommand.Usage)),
        ["admin", ..] => new OfflineCommand((_, _, _) => throw new UsageException("admin: want the subcommand encryption"), output => EncryptionCommand.WriteUsage(output, [])),
        _ => null,
    };

    private static OfflineCommand Resync(string[] arguments, Func<ResyncOptions, SidecarFile>? sidecarOf) => new(
        async (rpc, time, output) => await output.WriteLineAsync(await new SidecarResync(ResyncOptions.Read(arguments), rpc, time, sidecarOf).RunAsync(CancellationToken.None)),
        ResyncOptions.WriteUsage);

    public async Task<int> RunAsync(TextWriter output, TextWriter error, TimeProvider time)
    {
        using var rpc = new RpcClient();
        try
        {
            await _run(rpc, time, output);
            return Success;
        }
        catch (HelpException)
        {
            _usage(output);
            return Success;
        }
        catch (UsageException e)
        {
            await error.WriteLineAsync(e.Message);
            _usage(error);
            return BadUsage;
        }
        catch (Exception e)
        {
            new NodeLog(error, time).Write(e is RpcException rpcError ? $"{rpcError.Code}: {e.Message}" : e.Message);
            return Failure;
        }
    }
}
