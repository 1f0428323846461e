using System.Collections.Immutable;
using Elastickv.Node.Configuration;
using Elastickv.Node.Consensus.Loop;
using Elastickv.Node.Defects;
using Elastickv.Node.Logging;
using Elastickv.Node.Seams;
using Elastickv.Node.Tests.Hosting.Clusters;
using Elastickv.Node.Tests.Hosting.Crashes;
using Elastickv.Node.Tests.Redis;

namespace Elastickv.Node.Tests.Defects.Unscripted;

/// <summary>A cluster with a stable leader, in which each start of a node plants the defects anew, or none.</summary>
internal sealed class Trial : IAsyncDisposable
{
    private readonly StringWriter _text = new();
    private readonly TextWriter _strikes;
    private readonly ImmutableArray<string> _names;
    private volatile int _isolated = -1;

    public Trial(string names, bool isPlanted, int nodes = 1)
    {
        _strikes = TextWriter.Synchronized(_text);
        _names = isPlanted ? [.. names.Split(',')] : [];
        Cluster = new TestCluster(nodes, joiners: 1)
        {
            IsCapable = true,
            Adjust = options => NextKek.With(options) with { Tuning = Tuning },
        };
        Rollout = new RolloutClient(Cluster);
    }

    public TestCluster Cluster { get; }

    public RolloutClient Rollout { get; }

    public Tuning Tuning { get; init; } =
        new() { HeartbeatMs = 20, ElectionMs = 3000, SnapshotCount = 10, CatchUpEntries = 1 };

    /// <summary>Changes the parts of the nodes that start from now on.</summary>
    public Func<NodeSeams, NodeSeams> Alter { get; set; } = seams => seams;

    public bool HasStruck
    {
        get
        {
            // The synchronized writer locks itself.
            lock (_strikes)
                return _names.Any(name => _text.ToString().Contains($"planted defect {name} struck"));
        }
    }

    public NodeSeams Plant() => DefectCatalogue.Plant(_names, new NodeLog(_strikes, TimeProvider.System));

    /// <summary>Starts the founders, and returns the leader.</summary>
    public async Task<int> StartAllAsync()
    {
        for (var i = Cluster.FounderIds.Count() - 1; i >= 0; i--)
            await StartAsync(i);
        return await Cluster.LeaderAsync();
    }

    public Task StartAsync(int index)
    {
        var seams = Alter(Plant());
        Cluster.Seams = seams with { Loop = context => Isolable(seams.Loop(context), index) };
        return Cluster.StartAsync(index);
    }

    /// <summary>Starts a node, and returns why it refused, or null.</summary>
    public async Task<Exception?> TryStartAsync(int index)
    {
        try
        {
            await StartAsync(index);
            return null;
        }
        catch (Exception refusal)
        {
            return refusal;
        }
    }

    public async Task EncryptAsync()
    {
        await Rollout.BootstrapAsync(1, 2);
        await Rollout.EnableStorageAsync();
    }

    /// <summary>Writes enough entries for a snapshot and a compaction, and returns the last index.</summary>
    public async Task<ulong> OutrunAsync()
    {
        var leader = Cluster[await Cluster.LeaderAsync()].Consensus;
        var goal = leader.Status.LastLogIndex + Tuning.SnapshotCount;
        var last = 0UL;
        while (leader.Status.LastSnapshotIndex < goal)
            last = (await Cluster.SetAsync($"filler-{last}", "value")).Index;
        return last;
    }

    /// <summary>Keeps messages from a running follower during an action, until it needs a snapshot.</summary>
    public async Task CatchUpBySnapshotAsync(int follower, Func<Task> meanwhile)
    {
        await SettleAsync();
        _isolated = follower;
        await meanwhile();
        await OutrunAsync();
        _isolated = -1;
        await SettleAsync();
    }

    /// <summary>Waits until every running node has applied what is committed now.</summary>
    public async Task SettleAsync() =>
        await Cluster.AppliedEverywhereAsync((await Cluster.SetAsync("settled", "yes")).Index);

    public async Task<string> CallAsync(params string[] words)
    {
        using var client = await RawClient.ConnectAsync(Cluster[await Cluster.LeaderAsync()].RedisEndPoint);
        return await client.CallAsync(words);
    }

    public async ValueTask DisposeAsync()
    {
        Rollout.Dispose();
        await Cluster.DisposeAsync();
        await _strikes.DisposeAsync();
        await _text.DisposeAsync();
    }

    private LoopFilters Isolable(LoopFilters filters, int index) => filters with
    {
        Input = input => _isolated == index && input is LoopInput.PeerMessage ? null : filters.Input(input),
    };
}
