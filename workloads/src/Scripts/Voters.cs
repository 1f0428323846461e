using System.Net;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Links;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>
/// Starts, settles and audits a life whose nodes are all voters. They reach each other through proxies that can hold a
/// message, and n1 leads at the end of every step.
/// </summary>
internal sealed class Voters(StepContext step)
{
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(100), Launch = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan ElectionTimeout = TimeSpan.FromSeconds(30);

    /// <summary>Makes the proxies of the default group apply a hold, from now on.</summary>
    /// <param name="ports">The ports whose proxies apply it instead.</param>
    /// <exception cref="NotSupportedException">The nodes are in containers.</exception>
    public void Apply(MessageHold hold, IEnumerable<IPEndPoint>? ports = null) =>
        (step.Cluster.Network as LinkNetwork ?? throw new NotSupportedException("proxies that hold a message"))
            .Hold(ports ?? step.Nodes.Select(node => node.Node.Admin), hold);

    /// <summary>Starts all nodes at once from the state's files, since none can serve before an election.</summary>
    /// <param name="flags">The subject's flags.</param>
    public async Task StartAsync(StartChange flags)
    {
        if (step.Cluster.Network is LinkNetwork)
        {
            // A proxy finds the frames of a connection only if it has read them from the beginning.
            using var none = new MessageHold(_ => false);
            Apply(none, step.Life.IsCluster ? step.Nodes.SelectMany(node => node.Node.GroupAdmins) : null);
        }

        var usual = await ListUsualFlagsAsync();
        await Task.WhenAll(step.Nodes.Zip(step.State.Images, (node, image) =>
        {
            var own = node == step.Subject ? flags with { Joins = false } : new() { Keks = flags.Keks };
            return node.StartAsync(
                node == step.Subject ? step.StartedFrom! : image,
                own with { Arguments = own.Arguments.AddRange(usual) },
                Launch,
                step.Stop);
        }));
    }

    /// <summary>Kills these nodes if they run, and starts them on their own files.</summary>
    /// <exception cref="NotSupportedException">The build has no startup rotation.</exception>
    public async Task RestartAsync(IReadOnlyList<ScriptedNode> nodes, bool rotates = false)
    {
        if (rotates && !step.Cluster.Abilities.RotatesOnStartup)
            throw new NotSupportedException($"--{Flags.RotateOnStartup}");
        var flags = new StartChange { RotatesOnStartup = rotates, Arguments = [.. await ListUsualFlagsAsync()] };

        // A halt that the old process has logged must not be taken for one of the new process.
        if (nodes.Any(node => node.HasFailed))
        {
            await Task.WhenAll(nodes.Select(node => node.Node.KillAsync(step.Stop)));
            await step.TakeLogsAsync();
        }

        await Task.WhenAll(nodes.Select(node => RestartAsync(node, flags)));
    }

    /// <summary>Waits for an election in each group, and hands the leadership to this node, if any.</summary>
    public async Task LeadAsync(ScriptedNode? wanted)
    {
        var timeout = step.IsStalled && step.Life.IsTimed ? step.Timeout : ElectionTimeout;
        foreach (var group in Enumerable.Range(0, step.Cluster.Groups))
        {
            if (!await Repeat.UntilAsync(_ => TryAsync(group), Poll, timeout, TimeProvider.System, step.Stop))
                step.Outcome.Add(LifeOutcome.Stuck, "no node leads");
        }

        async Task<bool> TryAsync(int group)
        {
            var running = step.Nodes.Where(node => node.IsRunning).ToList();
            var all = await Task.WhenAll(running.Select(node => node.FindStatusAsync(group, step.Timeout, step.Stop)));
            var leader =
                running.ElementAtOrDefault(Array.FindIndex(all, one => one?.State == Proto.RaftAdminState.Leader));
            if ((leader is not null && leader == (wanted ?? leader))
                || !step.CanServe || running.Count < step.Nodes.Length)
                return true;
            if (leader is not null)
                await TransferAsync(leader, wanted!, group);
            return false;
        }
    }

    /// <summary>Asks a leader to hand over, and returns its answer.</summary>
    public Task<string> TransferAsync(ScriptedNode leader, ScriptedNode successor, int group = 0)
    {
        var address = leader.Node.Peers.First(peer => peer.Id == successor.Id).Groups[group];
        return StepContext.AnswerAsync(new RaftAdmin(leader.Ports[group])
            .TransferLeadershipAsync(successor.Id, address, step.Timeout, step.Stop));
    }

    /// <summary>
    /// After a failure, gives n1 the time to fail too, and then kills the others. An entry that halts one node halts
    /// all, but how many apply it is a race, so an outcome names only the first node that has failed.
    /// </summary>
    public async Task AwaitFirstFailureAsync()
    {
        var first = step.Nodes[0];
        await Repeat.UntilAsync(
            async stop => step.CanServe || first.HasFailed
                || (await first.FindStatusAsync(0, step.Timeout, stop) is var _ && first.HasFailed),
            Poll, 2 * StepContext.TimerPeriod, TimeProvider.System, step.Stop);

        // Their open streams would delay its exit.
        foreach (var node in step.Nodes.Skip(1).Where(_ => first.HasFailed))
            await node.Node.KillAsync(step.Stop);
    }

    /// <summary>Checks the disk of every node, and reads the writes that intruded on a key change.</summary>
    public async Task AuditAsync()
    {
        foreach (var image in step.State.Images)
        {
            var (audit, disk) = step.State.Audit.Add([image]);
            step.Outcome.Add(LifeOutcome.Violations, audit.Check(disk, "", step.Outcome.Evidence.AddProof));
            if (!disk.CanReadEntries || disk.ListClearEntries() is not [_, ..] entries)
                continue;
            step.Outcome.Add(LifeOutcome.Violations, LifeViolations.ClearEntry);
            step.Outcome.Evidence.AddProof($"in cleartext on {image.Node}", string.Join(", ", entries));
        }

        if (step.CanServe)
            await new WindowClients(step).CheckAsync();
    }

    private async Task RestartAsync(ScriptedNode node, StartChange flags)
    {
        // A peer that found the port closed would wait a second before it dials again, and the leader lose its quorum.
        await step.Cluster.Network.SetIsolatedAsync(node.Id, isIsolated: true, step.Stop);
        try
        {
            await node.ResetAsync(step.Stop);
            await node.AmendStartAsync(flags, step.Stop);
            await node.Node.StartAsync(Launch, step.Stop);
            node.IsInUse = true;
            await Repeat.UntilAsync(
                async stop => !node.IsRunning || await node.FindStatusAsync(0, step.Timeout, stop) is not null,
                Launch, StepContext.TimerPeriod, TimeProvider.System, step.Stop);
        }
        finally
        {
            await step.Cluster.Network.SetIsolatedAsync(node.Id, isIsolated: false, CancellationToken.None);
        }
    }

    /// <summary>Lists the flags that every voter gets. elastickv compresses without one.</summary>
    private async Task<string[]> ListUsualFlagsAsync() => !step.Life.IsCluster ? await ListTokenFlagsAsync()
        : step.Cluster.Flags.Contains(Flags.Compress) ? [$"--{Flags.Compress}"] : [];

    private async Task<string[]> ListTokenFlagsAsync()
    {
        if (!step.Cluster.Flags.Contains(Flags.BlobTokenFile) || step.Subject.LocalSidecar is null)
            return [];
        var path = Path.GetFullPath(Path.Combine(step.Table.Folder, "blob-token"));
        if (!File.Exists(path))
        {
            await File.WriteAllTextAsync(path, WindowClients.BlobToken, step.Stop);
            File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserWrite);
        }

        return [$"--{Flags.BlobTokenFile}={path}"];
    }
}
