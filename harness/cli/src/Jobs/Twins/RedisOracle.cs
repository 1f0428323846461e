using System.Collections.Immutable;
using System.Net;
using System.Net.Sockets;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Cli.Jobs.Twins;

/// <summary>
/// Gets reference responses from a real Redis or Valkey. Each sequence gets a new server on a Unix socket.
/// </summary>
internal sealed class RedisOracle(string? searchPath)
{
    private const string Program = "redis-server", Socket = "s";
    private const int MaxPolls = 500, MaxSocketPath = 100;

    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(20);

    /// <summary>
    /// The server arguments, with an ACL that prevents writing files and connecting to other servers.
    /// </summary>
    private static readonly ImmutableArray<string> Arguments =
    [
        "--port", "0", "--unixsocket", Socket, "--save", "", "--maxmemory", "512mb",
        "--user", "default", "on", "nopass", "~*", "+@all", "-@admin", "-migrate",
    ];

    /// <summary>Whether to pass the all-channels ACL rule, which Redis 7 needs and Redis 6.0 rejects.</summary>
    private bool _knowsChannels = true;

    /// <summary>The reason for the latest failure to query Redis; null if none.</summary>
    public string? Problem { get; private set; }

    /// <summary>
    /// Sends a sequence to a fresh server and returns its replies; empty if the server is unavailable.
    /// </summary>
    public async Task<List<Reply>> SendAsync(RequestSequence sequence, CancellationToken stop)
    {
        var places = (searchPath ?? "").Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries);
        var program = ((string[])[Program, "valkey-server"])
            .SelectMany(_ => places, (name, place) => Path.GetFullPath(Path.Combine(place, name)))
            .FirstOrDefault(File.Exists);
        if (program is null)
            return Fail("neither it nor valkey-server is on the PATH");
        using var folder = TemporaryFolder.Create("redis");
        var socket = Path.Combine(folder.Path, Socket);
        if (socket.Length > MaxSocketPath)
            return Fail("TMPDIR is too long for a Unix socket");
        using var registry = ProcessRegistry.Open(ProcessRegistry.DefaultFolder);
        var arguments = _knowsChannels ? Arguments.Add("&*") : Arguments;
        var command = new ProcessCommand(program, arguments, folder.Path, ImmutableDictionary<string, string>.Empty);
        var server = ChildProcess.Start(command, registry, _ => { });
        try
        {
            await using var sender = new RequestSender(_ => new IPEndPoint(IPAddress.Loopback, 0), TimeProvider.System)
            {
                UnixSocket = new UnixDomainSocketEndPoint(socket),
            };
            for (var poll = 0; poll < MaxPolls && !server.Exited.IsCompleted; poll++)
            {
                var isBound = File.Exists(socket);
                await Task.Delay(Poll, TimeProvider.System, stop);
                if (!isBound)
                    continue;
                var replies = await sender.SendAsync(sequence, Placeholders.ShownNamespace, stop);
                return replies is [{ IsLost: false }, ..] ? replies : Fail("it was silent");
            }

            if (!_knowsChannels || !server.Exited.IsCompleted)
                return Fail($"it did not start: {server.LastLine}");
            _knowsChannels = false;
            return await SendAsync(sequence, stop);
        }
        finally
        {
            await server.KillAsync();
        }
    }

    private List<Reply> Fail(string reason)
    {
        Problem = $"{Program} could not check the changed Redis answers, because {reason}";
        return [];
    }
}
