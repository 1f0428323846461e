using System.Text.Json;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Requests.Admin;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>Takes the steps that admin tables spell, on one cluster. Each has a reply, and no disk is read.</summary>
/// <param name="folder">The cluster's folder, which replies do not show.</param>
internal sealed class TableSteps(ScriptedCluster cluster, LifeRunner runner, string folder)
{
    public const string Done = "done";

    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(40), HaltTimeout = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(50), HaltPoll = TimeSpan.FromSeconds(3);

    private readonly Dictionary<string, string> _addresses = cluster.Nodes
        .SelectMany(node => node.Addresses.Groups.Select((address, at) => ($"{node.Id}:group{at + 1}", address)))
        .ToDictionary(StringComparer.Ordinal);

    private readonly Dictionary<string, string> _keys = new(StringComparer.Ordinal);

    /// <summary>The flags that every start of this cluster has.</summary>
    public StartChange Usual { get; private set; } = new();

    public string Folder => folder;

    /// <summary>The nodes that should be running.</summary>
    public List<INode> Watched => [.. cluster.Nodes.Where(node => !node.IsDown).Select(node => node.Node)];

    public async Task FoundAsync(StepContext step)
    {
        var (nodes, stop) = (cluster.Nodes, step.Stop);
        if (cluster.Cluster.Flags.Contains(Flags.AdminWithoutToken)
            && !runner.Tuning.ExtraArguments.Any(word => word.Contains(Flags.AdminTokenFile, StringComparison.Ordinal)))
        {
            Usual = new() { Arguments = [$"--{Flags.AdminWithoutToken}"] };
            await Task.WhenAll(nodes.Select(node => node.AmendStartAsync(Usual, stop)));
        }

        await cluster.StartAsync(runner.Build, stop);
        nodes.ToList().ForEach(node => node.IsInUse = true);
        foreach (var group in Enumerable.Range(1, cluster.Cluster.Groups))
            await cluster.LeadAsync(nodes[0].Node, group, stop);
        await cluster.SettleAsync(stop);
    }

    /// <summary>Takes rollout steps, but does not go on retrying them if the first node halts.</summary>
    public async Task RollOutAsync(ClusterStep.Rollout rollout, StepContext step)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(step.Stop);
        var (node, taking) = (cluster.Nodes[0], cluster.RollOutAsync(rollout.Actions, end.Token));
        while (await Task.WhenAny(taking, Task.Delay(HaltPoll, CancellationToken.None)) != taking)
        {
            if (node.IsDown || !await HaltProbe.Create(node.Node).HasLoggedHaltAsync(step.Stop))
                continue;
            await end.CancelAsync();
            await taking.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            throw new ClusterException($"{node.Id} halted in the rollout");
        }

        await taking;
        rollout.Actions.ToList().ForEach(action => Acknowledge(action, step));
        await cluster.SettleAsync(step.Stop);
    }

    public async Task TransferAsync(ClusterStep.Transfer transfer, StepContext step)
    {
        await cluster.LeadAsync(cluster.Nodes[transfer.Node - 1].Node, transfer.Group, step.Stop);
        await cluster.SettleAsync(step.Stop);
    }

    /// <summary>Waits for a restarted node to find its leader, since it may refuse after opening its ports.</summary>
    public async Task BounceAsync(ClusterStep.Bounce bounce, StepContext step)
    {
        var (node, stop) = (cluster.Nodes[bounce.Node - 1], step.Stop);
        node.IsDown = true;
        await node.ResetAsync(stop);
        if (bounce.Change is { } change)
        {
            if (bounce.Wipes)
                await node.Node.WipeAsync(stop);
            await node.AmendStartAsync(change with { Arguments = Usual.Arguments }, stop);
            var start = await node.Node.StartAsync(StartTimeout, stop);
            await cluster.ReplicateAsync(stop);
            await cluster.AwaitExitsAsync(stop);
            var refusal = ExitWatcher.FindExit([node.Node]) is { IsCrash: false } exit ? exit.Signature : null;
            node.IsDown = refusal is not null;
            step.Reply =
                node.IsDown ? ReflectiveClient.FormatError("StartRefused", refusal!) : start.Ready ? Done : null;
        }

        node.IsInUse = true;
        await cluster.SettleAsync(stop);
    }

    /// <summary>Sends a call. In its reply, the addresses are replaced by the names of the nodes.</summary>
    public async Task CallAsync(ClusterStep.Call row, StepContext step)
    {
        var (node, stop) = (cluster.Nodes[row.Node - 1], step.Stop);
        var call = new Request(row.Method, Placeholders.Replace(row.Json, name => Fill(name, row.Group)));
        step.Reply = node.IsDown
            ? ReflectiveClient.FormatError("NotSent", "the node is down")
            : await runner.Client.CallAsync(node.Ports[row.Group - 1], Rename(call), stop);
        if (node.IsDown || step.Reply is not { } answer)
            return;
        var administers = !AdminRow.IsRead(call) && call.Operation.Contains("Admin.", StringComparison.Ordinal);
        await (answer[ReplyJson.Error]?["Code"]?.ToString() switch
        {
            nameof(GrpcStatus.InvalidArgument) or nameof(GrpcStatus.Unimplemented) => Task.CompletedTask,
            not (null or nameof(GrpcStatus.FailedPrecondition)) when administers => AwaitHaltAsync(node.Node, stop),
            not null => cluster.AwaitExitsAsync(stop),
            _ when AdminRow.IsRead(call) => Task.CompletedTask,
            _ when administers => cluster.SettleAsync(stop),
            _ => cluster.ReplicateAsync(stop),
        });
        if (answer[ReplyJson.Error] is null)
            Acknowledge(JsonNamingPolicy.KebabCaseLower.ConvertName(AdminRow.SplitMethod(call).Method), step);
        step.Reply = ReplyJson.Parse(_addresses.OrderByDescending(one => one.Value.Length).Aggregate(
            ReplyJson.Format(answer).Replace(folder, "RUN", StringComparison.Ordinal),
            (text, address) => text.Replace(address.Value, address.Key, StringComparison.Ordinal)));
    }

    private static void Acknowledge(string action, StepContext step)
    {
        if (action is RolloutAction.EnableStorageEnvelope or RolloutAction.EnableRaftEnvelope)
            new KeyCalls(step).Acknowledge(
                new(action == RolloutAction.EnableRaftEnvelope ? KeyVerb.EnableRaft : KeyVerb.EnableStorage));
    }

    /// <summary>
    /// Waits for a possible exit after an unexpected error, since a halting node still answers for a while.
    /// </summary>
    private async Task AwaitHaltAsync(INode node, CancellationToken stop)
    {
        var probe = HaltProbe.Create(node);
        await Repeat.UntilAsync(HasEndedAsync, Poll, HaltTimeout, TimeProvider.System, stop);
        if (node.State != NodeState.Running)
            return;
        await cluster.AwaitExitsAsync(stop);
        await ExitWatcher.EndHaltedAsync(Watched.Where(one => one.State == NodeState.Running), stop);

        async Task<bool> HasEndedAsync(CancellationToken token) =>
            node.State != NodeState.Running || await probe.HasLoggedHaltAsync(token);
    }

    /// <summary>Gives a call that has the suite's names those that are declared for the build.</summary>
    private Request Rename(Request call)
    {
        var (method, json) = cluster.Cluster.Abilities.Features.ToOwnCall(call.Operation, call.Arguments);
        return new(method, json);
    }

    private string Fill(string placeholder, int group)
    {
        if (placeholder.Split(':') is ["address", var node])
            return _addresses.GetValueOrDefault($"{node}:group{group}", "");
        if (!_keys.TryGetValue(placeholder, out var key))
            _keys[placeholder] =
                key = Convert.ToBase64String(cluster.Keys.Wrap(uint.MaxValue - (uint)_keys.Count).Span);
        return key;
    }
}
