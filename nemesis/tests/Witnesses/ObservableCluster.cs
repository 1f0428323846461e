using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;
using Elastickv.Jepsen.Harness.Tests.Fakes;

namespace Elastickv.Jepsen.Nemesis.Tests.Witnesses;

/// <summary>A cluster in memory whose links, clocks and disks show what was done to them, as real ones do.</summary>
internal sealed class ObservableCluster : IDisposable
{
    /// <summary>Entry 7 of term 2.</summary>
    private static readonly byte[] Log = Convert.FromHexString("1800000000000000080210DACDCBBE041A0E0800100218072206010101010101");

    private static readonly byte[] SealedRow = [2, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0, .. new byte[40]];

    private readonly ConcurrentDictionary<(string Call, string From, string To), int> _linkCalls = new();
    private readonly TcpListener _redis = new(IPAddress.Loopback, 0);
    private readonly TimeProvider _time;
    private long _forwarded;

    public ObservableCluster(TimeProvider time)
    {
        _time = time;
        _redis.Start();
        Memory.Abilities = Memory.Abilities with { KillsItself = true, ReplacesKek = true, RotatesOnStartup = true };
        var service = new Gate();
        var nodes = Memory.MemoryNodes.Select(Observe).ToList();
        var network = Intercepted.Of(Memory.Network, OnNetwork);
        Cluster = Intercepted.Of<ICluster>(Memory, (member, _) => member switch
        {
            "get_Nodes" => nodes,
            "get_Network" => network,
            "get_KeyService" => service,
            _ => null,
        });
    }

    public MemoryCluster Memory { get; } = new();

    public ICluster Cluster { get; }

    /// <summary>Whether everything that would harm a node or a link silently does nothing.</summary>
    public bool IsInert { get; set; }

    public bool BeginsOnPreviousBuild { get; set; }

    public void Dispose() => _redis.Dispose();

    private INode Observe(MemoryNode node)
    {
        node.Files = [File("wal/0.wal", Log), File("fsm.db/rows", SealedRow)];
        var (offset, isFull, isOld) = (TimeSpan.Zero, false, (bool?)null);
        return Intercepted.Of<INode>(node, (member, arguments) =>
        {
            switch (member)
            {
                case nameof(INode.CutPowerAsync) when IsInert:
                    return Task.FromResult(true);
                case nameof(INode.KillAsync) or nameof(INode.StopAsync) or nameof(INode.PauseAsync) or nameof(INode.SetClockAsync)
                    or nameof(INode.SetDiskFullAsync) or nameof(INode.StallDiskAsync) when IsInert:
                    return Task.CompletedTask;
                case nameof(INode.SetWritesFailAsync):
                    return Task.FromResult(!IsInert);
                case nameof(INode.SetClockAsync):
                    offset = (TimeSpan)arguments[0]!;
                    return null;
                case nameof(INode.SetDiskFullAsync):
                    isFull = (bool)arguments[0]!;
                    return null;
                case nameof(INode.ChangeStartAsync):
                    var change = (StartChange)arguments[0]!;
                    isOld = change.OnPreviousBuild ?? isOld;
                    if (change.RotatesOnStartup)
                        Memory.Apply(sidecar => sidecar with { Storage = 3, Raft = 4 });
                    return null;
                default:
                    return member switch
                    {
                        "get_IsOnPreviousBuild" => isOld ?? BeginsOnPreviousBuild,
                        "get_Redis" => _redis.LocalEndpoint,
                        nameof(INode.ReadClockOffsetAsync) => Task.FromResult<TimeSpan?>(offset),
                        nameof(INode.ReadFreeSpaceAsync) => Task.FromResult<long?>(isFull ? 0 : int.MaxValue),
                        nameof(INode.StallDiskAsync) =>
                            Task.Delay((TimeSpan)arguments[0]!, _time, (CancellationToken)arguments[1]!),
                        _ => null,
                    };
            }
        });

        DiskFile File(string path, byte[] bytes) => new($"data/{node.Id}/{path}", bytes.Length, () => new MemoryStream(bytes));
    }

    /// <summary>Traffic flows all the time, so whatever is done to a link meets some.</summary>
    private object? OnNetwork(string member, object?[] arguments)
    {
        if (member == "get_Traffic")
        {
            var forwarded = Interlocked.Add(ref _forwarded, 100);
            return (from a in Memory.Nodes from b in Memory.Nodes where a != b select Count(a.Id, b.Id, forwarded)).ToList();
        }

        if (arguments is not [string sender, string receiver, ..])
            return null;
        if (IsInert)
            return Task.CompletedTask;
        _linkCalls.AddOrUpdate((member, sender, receiver), 1, (_, count) => count + 1);
        return null;
    }

    private LinkTraffic Count(string from, string to, long forwarded)
    {
        return new LinkTraffic(from, to, forwarded, Calls(nameof(INetwork.CutAsync)), 0, Calls(nameof(INetwork.ResetAsync)))
        {
            DroppedPackets = Calls(nameof(INetwork.LoseAsync)),
            Delayed = Calls(nameof(INetwork.SlowAsync)),
            Duplicated = Calls(nameof(INetwork.DuplicateAsync)),
        };

        int Calls(string call) => _linkCalls.GetValueOrDefault((call, from, to));
    }

    /// <summary>A node is always calling the service.</summary>
    private sealed class Gate : IKeyServiceGate
    {
        public KeyServiceState State { get; set; }

        public long Affected => State == KeyServiceState.Up ? 0 : 1;

        public TimeSpan Delay { get; set; }

        public long CountCalls(string node) => Affected;

        Task IKeyServiceGate.RotateKeyAsync() => Task.CompletedTask;
    }
}
