using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Harness.Runs.Workarounds;

/// <summary>
/// The store of <see cref="Workaround.SeedStore"/>: no user data and no keys, but a writer registry row for every id
/// and key of the run. It gets a newcomer past its start guard, and the first snapshot replaces it. The build under
/// test makes it, on the first node's disk, before the cluster starts.
/// </summary>
internal sealed class SeedStore
{
    private const string Label = "seed-store";

    /// <summary>The rollout's four keys, and those that nodes may add by themselves.</summary>
    private const int FirstKeys = 12;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan RetryPause = TimeSpan.FromMilliseconds(250);

    private readonly WorkaroundLog _log;
    private readonly WorkaroundUsed _used;

    /// <summary>Their paths are relative to the folder that bears a node's Raft id.</summary>
    private readonly ImmutableArray<DiskFile> _files;

    private SeedStore(WorkaroundLog log, WorkaroundUsed used, ImmutableArray<DiskFile> files) =>
        (_log, _used, _files) = (log, used, files);

    /// <summary>Returns null if the plan needs none, or if the build cannot make one, which is recorded.</summary>
    public static async Task<SeedStore?> CreateAsync(
        Plan plan, ICluster cluster, IClusterControl control, WorkaroundLog log, TimeProvider time,
        CancellationToken cancellationToken)
    {
        if (log.Find(Workaround.SeedStore) is not { } used
            || plan.Settings.Unencrypted
            || cluster.Abilities.ResyncsSidecar
            || !plan.Steps.Any(step => step is FaultBeginStep { Fault.WipesNodes: true }))
        {
            return null;
        }

        using var wait = log.Timeline.Waits.Begin("the seed store for joining nodes");
        var planned = plan.Steps.OfType<RolloutStep>().Select(step => step.Key).OfType<uint>();
        used = used with { Keys = [.. Enumerable.Range(1, FirstKeys).Select(key => (uint)key).Union(planned)] };
        var node = cluster.Nodes[0];
        await node.ChangeStartAsync(new StartChange { IsAlone = true }, cancellationToken);
        used = await FillAsync(cluster, control, used, time, cancellationToken);
        await node.KillAsync(cancellationToken);

        var seed = used.Failure is null ? new SeedStore(log, used, await ReadAsync(node, cancellationToken)) : null;
        if (seed is null)
            log.Record(used with { Keys = [] });
        await node.WipeAsync(cancellationToken);
        await node.ChangeStartAsync(new StartChange(), cancellationToken);
        return seed;
    }

    /// <summary>Gives a stopped, wiped node the store and a sidecar.</summary>
    public async Task InstallAsync(INode node, string raftId, byte[] sidecar)
    {
        var files = _files.Select(file => file with { Path = $"data/{raftId}/{file.Path}" });
        await node.RestoreAsync(new DiskImage(node.Id, Label, [.. files]), CancellationToken.None);
        await node.WriteSidecarAsync(sidecar, CancellationToken.None);
        _log.Record(_used, node.Id);
    }

    private static async Task<WorkaroundUsed> FillAsync(
        ICluster cluster, IClusterControl control, WorkaroundUsed used, TimeProvider time, CancellationToken stop)
    {
        const int Tries = 8;
        var node = cluster.Nodes[0];
        if (!(await node.StartAsync(Timeout, stop)).Ready || await control.FindLeaderAsync(Timeout, stop) is null)
            return used with { Failure = $"{node.Id} does not run as a cluster of one" };

        var (storage, raft) = (cluster.CreateKey(1), cluster.CreateKey(2));
        try
        {
            // A new leader may refuse until it has committed an entry.
            await Repeat.TryAsync(BootstrapAsync, failure => failure is GrpcException, Tries, RetryPause, time, stop);
            foreach (var id in cluster.Nodes.SelectMany(each => new[] { each.Id, NodeIds.SuccessorOf(each.Id) }))
            {
                foreach (var key in used.Keys)
                    await control.RegisterWriterAsync(node, key, id, Timeout, stop);
            }

            return used;
        }
        catch (GrpcException failure)
        {
            return used with { Failure = $"{failure.Status}: {failure.Message}" };
        }

        async Task<bool> BootstrapAsync(CancellationToken token)
        {
            var writer = new WriterRegistryEntry { FullNodeId = FullNodeId.Of(node.Id) };
            await control.BootstrapAsync(node, storage, raft, [writer], Timeout, token);
            return true;
        }
    }

    private static async Task<ImmutableArray<DiskFile>> ReadAsync(INode node, CancellationToken cancellationToken)
    {
        var files = ImmutableArray.CreateBuilder<DiskFile>();
        foreach (var file in (await node.CaptureAsync(Label, cancellationToken)).Files)
        {
            if (file.Path.Split('/', 3) is not ["data", _, var path]
                || path.Split('/')[0] is not ("fsm.db" or "raft-engine"))
            {
                continue;
            }

            var content = new byte[file.Length];
            await using (var stream = file.Open())
                await stream.ReadExactlyAsync(content, cancellationToken);
            files.Add(file with { Path = path, Open = () => new MemoryStream(content, writable: false) });
        }

        await node.DiscardCaptureAsync(Label, cancellationToken);
        return files.ToImmutable();
    }
}
