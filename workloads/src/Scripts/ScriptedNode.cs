using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Workloads.Redis;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>A node of a scripted test, with its clients and process state.</summary>
internal sealed class ScriptedNode(INode node)
{
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(30), HeadStart = TimeSpan.FromSeconds(3);

    private bool _hasAnswered;
    private string? _loggedHalt;
    private StartChange? _flags = new();

    /// <summary>The last log line that was taken. Lines can be equal, so it is found by its identity.</summary>
    private string? _lastLine;

    public INode Node => node;

    public string Id { get; private set; } = node.Id;

    public ulong FullId => FullNodeId.Of(Id);

    public NodePeer Addresses => node.Peers.First(peer => peer.Id == node.Id);

    public ImmutableArray<GrpcClient> Ports { get; } = [.. node.GroupAdmins.Select(port => new GrpcClient(port))];

    public RaftAdmin Raft => new(Ports[0]);

    public EncryptionAdmin Encryption => new(Ports[0]);

    /// <summary>The sidecar's path on this machine; null in a container.</summary>
    public string? LocalSidecar => ((IWritableDisk)node).LocalSidecar;

    /// <summary>Whether the leader knows it under its present id.</summary>
    public bool IsMember { get; set; } = true;

    /// <summary>Whether a table has killed it, or has had its start refused.</summary>
    public bool IsDown { get; set; }

    /// <summary>
    /// Whether the node's folder belongs to the current test and has not been copied since the node stopped.
    /// </summary>
    public bool IsInUse { get; set; }

    public bool IsRunning => node.State != NodeState.Stopped;

    /// <summary>Whether the node's Raft engine has stopped, even if its process still runs.</summary>
    public bool IsHalted { get; private set; }

    /// <summary>Whether its Redis port has answered since the start.</summary>
    public bool Serves { get; private set; }

    /// <summary>The node's unrequested exit during the current test, or null.</summary>
    public NodeExit? Exit { get => field ??= IsInUse && !IsRunning ? FindOwnExit() : null; private set; }

    public bool HasFailed => IsHalted || Exit is not null;

    /// <param name="precedesLeader">
    /// Whether to wait only briefly, since it may need its leader to open its ports.
    /// </param>
    /// <param name="restored">Is called once the files are in place.</param>
    public Task StartAsync(
        DiskImage image, StartChange change, bool precedesLeader, CancellationToken stop, Action? restored = null) =>
        StartAsync(image, change, precedesLeader ? HeadStart : StartTimeout, stop, restored);

    /// <param name="wait">The longest wait for its ports.</param>
    public async Task StartAsync(
        DiskImage image, StartChange change, TimeSpan wait, CancellationToken stop, Action? restored = null)
    {
        await (image.Files is [] ? node.WipeAsync(stop) : node.RestoreAsync(image, stop));

        // With Docker, changing the flags creates a new container.
        if (change != _flags)
            await node.ChangeStartAsync((_flags = change) with { IgnoresEarlier = true }, stop);
        restored?.Invoke();
        await node.StartAsync(wait, stop);
        (Id, IsInUse, IsDown) = (change.Id ?? node.Id, true, false);
    }

    /// <summary>Changes the flags of the next start, but keeps the join flags and the KEKs of earlier ones.</summary>
    public Task AmendStartAsync(StartChange change, CancellationToken stop)
    {
        _flags = null;
        return node.ChangeStartAsync(change, stop);
    }

    /// <summary>Kills the node's process and clears its tracked state.</summary>
    public async Task ResetAsync(CancellationToken stop)
    {
        await node.KillAsync(stop);
        (IsInUse, IsHalted, Serves, _hasAnswered, Exit, IsMember) = (false, false, false, false, null, true);
        _loggedHalt = null;
    }

    /// <summary>Returns the Raft status of a group, counted from 0, or null if the node does not answer.</summary>
    public async Task<RaftAdminStatusResponse?> FindStatusAsync(int group, TimeSpan timeout, CancellationToken stop)
    {
        try
        {
            var status = await new RaftAdmin(Ports[group]).StatusAsync(timeout, stop);
            _hasAnswered |= group == 0;
            IsHalted |= status.State == RaftAdminState.Shutdown;
            return status;
        }
        catch (GrpcException error)
        {
            // A starved node resets connections too, so only the log tells that it has closed its port for good.
            if (_hasAnswered && group == 0 && error.Status == GrpcStatus.Unavailable)
                IsHalted |= await FindLoggedHaltAsync(stop) is not null;
            return null;
        }
    }

    /// <summary>Returns the first line in which the node has reported a halt since its start, or null.</summary>
    public async Task<string?> FindLoggedHaltAsync(CancellationToken stop) =>
        _loggedHalt ?? (await ReadNewLinesAsync(stop)).FirstOrDefault(LogLines.EngineStop.IsMatch);

    public async Task<bool> PingAsync(TimeSpan timeout, CancellationToken stop) =>
        Serves = Serves || await SendAsync([RespCommand.Of("PING")], timeout, stop) is not [];

    /// <summary>Sends Redis commands on a new connection. Returns no replies if the node does not answer.</summary>
    public async Task<ImmutableArray<RespReply>> SendAsync(
        IReadOnlyList<RespCommand> commands, TimeSpan timeout, CancellationToken stop)
    {
        await using var client = new RespClient(node.Redis, TimeProvider.System);
        var exchange = await client.ExchangeAsync(commands, timeout, stop);
        stop.ThrowIfCancellationRequested();
        return exchange is RespExchange.Answered answered ? answered.Replies : [];
    }

    /// <summary>Returns the lines that the node has logged since the last call.</summary>
    public async Task<ImmutableArray<string>> TakeLogAsync(CancellationToken stop)
    {
        var lines = await ReadNewLinesAsync(stop);
        _loggedHalt ??= IsInUse ? lines.FirstOrDefault(LogLines.EngineStop.IsMatch) : null;

        // Empty strings share one reference, so they cannot mark the position.
        _lastLine = lines.LastOrDefault(line => line is not "") ?? _lastLine;
        return lines;
    }

    /// <summary>Returns null if the sidecar is missing, invalid or no regular file.</summary>
    public async Task<Sidecar?> ReadSidecarAsync(CancellationToken stop)
    {
        try
        {
            return SidecarContent.Parse(await node.ReadSidecarAsync(stop));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException && LocalSidecar is not null)
        {
            return null;
        }
    }

    private async Task<ImmutableArray<string>> ReadNewLinesAsync(CancellationToken stop) =>
    [
        .. (await node.ReadLogTailAsync(LogFile.TailLines, stop))
            .Reverse().TakeWhile(line => !ReferenceEquals(line, _lastLine)).Reverse(),
    ];

    private NodeExit? FindOwnExit() => node.LastExit is { Requested: false } exit ? exit : null;
}
