using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Harness.Tests.Fakes;

/// <summary>A node of a <see cref="MemoryCluster"/>.</summary>
internal sealed class MemoryNode(MemoryCluster cluster, string id) : INode
{
    private byte[]? _applied;
    private byte[]? _sidecar;
    private bool _isSidecarShared;
    private int _starts;
    private Func<Action<NodeExit>>? _started;
    private Action<NodeExit>? _reaped;

    public string Id => id;

    public IPEndPoint Redis { get; } = new(IPAddress.Loopback, 1);

    public IPEndPoint Dynamo { get; } = new(IPAddress.Loopback, 3);

    public IPEndPoint S3 { get; } = new(IPAddress.Loopback, 4);

    public IPEndPoint Sqs { get; } = new(IPAddress.Loopback, 5);

    public IPEndPoint Admin { get; } = new(IPAddress.Loopback, 2);

    public NodeState State { get; private set; }

    public NodeExit? LastExit { get; private set; }

    public NodeMeter? Meter { get; set; }

    /// <summary>Starts although its sidecar is not what it was: the mistake that the suite must find.</summary>
    public bool IgnoresSidecar { get; set; }

    /// <summary>Whether its epoch is raised by each start, and 0 in its first life; if not, it is 1 for ever.</summary>
    public bool CountsEpochs { get; set; }

    /// <summary>The last log line of a node that cannot start with the disk that it has.</summary>
    public string? FirstStartFails { get; set; }

    public string? MembershipAddress { get; set; }

    /// <summary>Whether it never gets a sidecar once its disk was wiped.</summary>
    public bool JoinsWithoutKeys { get; set; }

    /// <summary>The last log line of a node that refuses every start until its sidecar is replaced.</summary>
    public string? RefusesItsSidecar { get; set; }

    /// <summary>Called when it is started in a way that it must refuse.</summary>
    public Action Tried { get; set; } = () => { };

    public Func<bool> ResyncFails { get; set; } = () => false;

    /// <summary>Everything that was asked of it.</summary>
    public List<string> Calls { get; } = [];

    public Task<NodeStart> StartAsync(TimeSpan limit, CancellationToken cancellationToken)
    {
        Calls.Add("start");
        _reaped = _started?.Invoke();
        if ((FirstStartFails ?? RefusesItsSidecar) is { } reason)
        {
            Exit(new NodeExit(1, false, reason));
            return Task.FromResult(new NodeStart(false, LastExit));
        }

        var isIntact = _applied is null || (_sidecar is not null && IsSameJson(_sidecar, _applied) && !_isSidecarShared);
        if (!isIntact && !IgnoresSidecar)
        {
            Exit(new NodeExit(1, false, "raft_applied_index is behind"));
            return Task.FromResult(new NodeStart(false, LastExit));
        }

        State = NodeState.Running;
        _starts++;
        Apply();
        return Task.FromResult(new NodeStart(true, null));
    }

    /// <summary>Refuses, as it should, unless it ignores everything.</summary>
    public Task<NodeStart> TryStartAsync(StartChange change, TimeSpan limit, CancellationToken cancellationToken)
    {
        Tried();
        Calls.Add($"try without {string.Join(',', change.Without)} kek {change.Kek?.Length}");
        return Task.FromResult(IgnoresSidecar ? new NodeStart(true, null) : new NodeStart(false, new NodeExit(1, false, "refused")));
    }

    public Task ChangeStartAsync(StartChange change, CancellationToken cancellationToken)
    {
        Calls.Add(
            string.Join(
                ' ',
                new[]
                {
                    change.Joins ? "join" : "found",
                    change.Without.IsEmpty ? "" : $"without {string.Join(',', change.Without)}",
                    change.Keks is { } keks ? $"{keks} KEK" : "",
                    "from now on",
                }
                    .Where(word => word.Length > 0)));
        return Task.CompletedTask;
    }

    public Task WipeAsync(CancellationToken cancellationToken)
    {
        Calls.Add("wipe");
        _applied = _sidecar = null;
        FirstStartFails = null;
        return Task.CompletedTask;
    }

    /// <summary>Applies every entry of the cluster.</summary>
    public void Apply()
    {
        if (cluster.Sidecar.Index == 0 || (JoinsWithoutKeys && _applied is null))
            return;
        _sidecar = cluster.Sidecar.ToBytes(CountsEpochs ? _starts - 1 : 1);
        (_applied, _isSidecarShared) = (_sidecar, false);
    }

    /// <summary>Ends by itself.</summary>
    public void Die(string lastLine, long? endedAt = null)
    {
        State = NodeState.Stopped;
        Exit(new NodeExit(1, false, lastLine) { EndedAt = endedAt });
    }

    public void OnStart(Func<Action<NodeExit>> started) => _started = started;

    /// <summary>Reports how its process has ended.</summary>
    public void Exit(NodeExit exit)
    {
        LastExit = exit;
        _reaped?.Invoke(exit);
        _reaped = null;
    }

    public Task KillAsync(CancellationToken cancellationToken) => End("kill");

    /// <summary>Whether its machine loses what was not flushed.</summary>
    public bool LosesPower { get; set; } = true;

    public async Task<bool> CutPowerAsync(CancellationToken cancellationToken)
    {
        await End("cut-power");
        return LosesPower;
    }

    public Task SetClockAsync(TimeSpan offset, CancellationToken cancellationToken)
    {
        Calls.Add($"clock {offset.TotalSeconds}");
        return Task.CompletedTask;
    }

    /// <summary>The image whose files it has; null for its own.</summary>
    public DiskImage? Restored { get; private set; }

    public Task RestoreAsync(DiskImage image, CancellationToken cancellationToken)
    {
        Calls.Add("restore");
        Restored = image;
        return Task.CompletedTask;
    }

    public Task SetDiskFullAsync(bool isFull, CancellationToken cancellationToken)
    {
        Calls.Add(isFull ? "fill" : "free");
        return Task.CompletedTask;
    }

    public Task StallDiskAsync(TimeSpan duration, CancellationToken cancellationToken)
    {
        Calls.Add($"stall {duration.TotalSeconds}");
        return Task.CompletedTask;
    }

    public Task StopAsync(TimeSpan grace, CancellationToken cancellationToken) => End("stop");

    public Task PauseAsync(CancellationToken cancellationToken) => Become("pause", NodeState.Running, NodeState.Paused);

    public Task ResumeAsync(CancellationToken cancellationToken) => Become("resume", NodeState.Paused, NodeState.Running);

    public Task<IReadOnlyList<DataFile>> ListDataFilesAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<DataFile>>(
            [.. Files.Select(file => new DataFile(file.Path.Split('/', 2)[^1], file.Length))]);

    public Task<byte[]?> ReadSidecarAsync(CancellationToken cancellationToken) => Task.FromResult(_sidecar);

    public Task WriteSidecarAsync(byte[]? content, CancellationToken cancellationToken)
    {
        (_sidecar, _isSidecarShared, RefusesItsSidecar) = (content, false, null);
        return Task.CompletedTask;
    }

    public Task SetSidecarModeAsync(UnixFileMode mode, CancellationToken cancellationToken)
    {
        _isSidecarShared = (mode & (UnixFileMode.GroupRead | UnixFileMode.OtherRead)) != UnixFileMode.None;
        return Task.CompletedTask;
    }

    public Task<CommandResult> ResyncSidecarAsync(CancellationToken cancellationToken)
    {
        Calls.Add("resync");
        if (cluster.Leader is null || ResyncFails())
            return Task.FromResult(new CommandResult(1, "no leader\n"));
        _applied = _sidecar = cluster.Sidecar.ToBytes();
        return Task.FromResult(new CommandResult(0, "rebuilt\n"));
    }

    /// <summary>What lies on its disk.</summary>
    public ImmutableArray<DiskFile> Files { get; set; } = [new DiskFile("data/x.wal", 3, () => new MemoryStream([1, 2, 3]))];

    /// <summary>How a capture is made, if not at once.</summary>
    public Func<CancellationToken, Task>? Capturing { get; set; }

    public async Task<DiskImage> CaptureAsync(string label, CancellationToken cancellationToken)
    {
        Calls.Add("capture");
        if (Capturing is { } capturing)
            await capturing(cancellationToken);
        return new DiskImage(id, label, Files);
    }

    /// <summary>What it has logged.</summary>
    public ConcurrentBag<string> Log { get; } = [];

    public Task<IReadOnlyList<string>> ReadLogTailAsync(int lines, CancellationToken cancellationToken) => Task.FromResult<IReadOnlyList<string>>([.. Log]);

    private static bool IsSameJson(byte[] one, byte[] other)
    {
        try
        {
            return JsonNode.DeepEquals(JsonNode.Parse(one), JsonNode.Parse(other));
        }
        catch (JsonException)
        {
            return false;
        }
    }

    private Task End(string call)
    {
        Calls.Add(call);
        if (State != NodeState.Stopped)
            Exit(new NodeExit(137, true, null));
        State = NodeState.Stopped;
        return Task.CompletedTask;
    }

    private Task Become(string call, NodeState from, NodeState to)
    {
        if (State == from)
        {
            Calls.Add(call);
            State = to;
        }

        return Task.CompletedTask;
    }
}
