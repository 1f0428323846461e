using System.Globalization;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Jobs.Costs;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Requests.Admin;

namespace Elastickv.Jepsen.Cli.Jobs.Twins;

/// <summary>Executes the admin request table's gRPC calls and lifecycle steps on one cluster.</summary>
internal sealed class AdminCluster(BenchCluster bench, StartChange usual, string folder) : IAsyncDisposable
{
    /// <summary>The flag that makes elastickv offer its read-only <c>Admin</c> service without a token.</summary>
    private const string AdminFlag = "adminInsecureNoAuth";

    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(40), HaltTimeout = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(50), HaltPoll = TimeSpan.FromSeconds(3);

    private readonly ClusterSteering _steering = new(bench.Cluster);
    private readonly Dictionary<string, string> _addresses = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> _keys = new(StringComparer.Ordinal);
    private readonly HashSet<INode> _down = [];

    public IReadOnlyList<INode> Nodes => bench.Cluster.Nodes;

    /// <summary>The nodes that should be running.</summary>
    public List<INode> Watched => [.. Nodes.Except(_down)];

    /// <exception cref="ClusterException">It does not start.</exception>
    public static async Task<AdminCluster> CreateAsync(
        RunSubject subject, PlanSettings settings, Request start, string folder, CancellationToken stop)
    {
        var counts = Array.ConvertAll(AdminRow.ListWords(start), word => int.Parse(word, CultureInfo.InvariantCulture));
        var (tuning, usual) = (settings.Tuning with { Groups = counts[1] }, new StartChange());
        var bench =
            await BenchCluster.StartAsync(subject, counts[0], tuning, settings.Defect, folder, stop, OfferAsync);
        return new AdminCluster(bench, usual, folder);

        Task OfferAsync(ICluster cluster)
        {
            if (!cluster.Flags.Contains(AdminFlag)
                || tuning.ExtraArguments.Any(word => word.Contains("-adminTokenFile", StringComparison.Ordinal)))
                return Task.CompletedTask;
            usual = usual with { Arguments = [$"--{AdminFlag}"] };
            return Task.WhenAll(cluster.Nodes.Select(node => node.ChangeStartAsync(usual, stop)));
        }
    }

    /// <summary>
    /// Executes a request and returns the response with addresses replaced by node names; null if none arrived.
    /// </summary>
    /// <exception cref="ClusterException">A step fails.</exception>
    public async Task<JsonNode?> SendAsync(Request request, ReflectiveClient client, CancellationToken stop)
    {
        if (request.Port.Node > Nodes.Count || request.Port.Group > bench.Cluster.Groups)
            return ReflectiveClient.FormatError("NotSent", "the cluster has no such node or group");
        var node = Nodes[request.Port.Node - 1];
        if (!AdminRow.IsCall(request))
            return await TakeStepAsync(request, node, stop);
        if (_down.Contains(node))
            return ReflectiveClient.FormatError("NotSent", "the node is down");
        var call = request with { Arguments = Placeholders.Replace(request.Arguments, name => Fill(name, request)) };
        var port = new GrpcClient(node.GroupAdmins[request.Port.Group - 1]);
        if (await client.CallAsync(port, call, stop) is not { } answer)
            return null;
        var administers = !AdminRow.IsRead(call) && call.Operation.Contains("Admin.", StringComparison.Ordinal);
        await (answer[ReplyJson.Error]?["Code"]?.ToString() switch
        {
            nameof(GrpcStatus.InvalidArgument) or nameof(GrpcStatus.Unimplemented) => Task.CompletedTask,
            not (null or nameof(GrpcStatus.FailedPrecondition)) when administers => AwaitHaltAsync(node, stop),
            not null => _steering.AwaitExitsAsync(stop),
            _ when AdminRow.IsRead(call) => Task.CompletedTask,
            _ when administers => _steering.SettleAsync(stop),
            _ => _steering.ReplicateAsync(stop),
        });
        return ReplyJson.Parse(_addresses.OrderByDescending(one => one.Value.Length).Aggregate(
            ReplyJson.Format(answer).Replace(folder, "RUN", StringComparison.Ordinal),
            (text, address) => text.Replace(address.Value, address.Key, StringComparison.Ordinal)));
    }

    public ValueTask DisposeAsync() => bench.DisposeAsync();

    /// <summary>
    /// Waits for a possible exit after an admin call fails unexpectedly, since a halting node still responds for a
    /// while.
    /// </summary>
    private async Task AwaitHaltAsync(INode node, CancellationToken stop)
    {
        var probe = HaltProbe.Create(node);
        await Repeat.UntilAsync(HasEndedAsync, Poll, HaltTimeout, TimeProvider.System, stop);
        if (node.State != NodeState.Running)
            return;
        await _steering.AwaitExitsAsync(stop);
        await ExitWatcher.EndHaltedAsync(Watched.Where(one => one.State == NodeState.Running), stop);

        async Task<bool> HasEndedAsync(CancellationToken token) =>
            node.State != NodeState.Running || await probe.HasLoggedHaltAsync(token);
    }

    /// <summary>Takes rollout steps, but does not go on retrying them if the node halts.</summary>
    private async Task RollOutAsync(Request step, INode node, CancellationToken stop)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(stop);
        var taking = bench.RollOutAsync(AdminRow.ListWords(step), end.Token);
        while (await Task.WhenAny(taking, Task.Delay(HaltPoll, CancellationToken.None)) != taking)
        {
            if (_down.Contains(node) || !await HaltProbe.Create(node).HasLoggedHaltAsync(stop))
                continue;
            await end.CancelAsync();
            await taking.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            throw new ClusterException($"{node.Id} halted in the rollout");
        }

        await taking;
    }

    private string Fill(string placeholder, Request request)
    {
        if (placeholder.Split(':') is ["address", var node])
            return _addresses.GetValueOrDefault($"{node}:group{request.Port.Group}", "");
        if (!_keys.TryGetValue(placeholder, out var key))
            _keys[placeholder] = key = Convert.ToBase64String(bench.Cluster.CreateKey(1).Wrapped.Span);
        return key;
    }

    private async Task<JsonNode?> TakeStepAsync(Request step, INode node, CancellationToken stop)
    {
        JsonNode? answer = "done";
        switch (step.Operation)
        {
            case AdminRow.Start:
                foreach (var group in Enumerable.Range(1, bench.Cluster.Groups))
                {
                    await _steering.LeadAsync(node, group, stop);
                    foreach (var member in await _steering.ListMembersAsync(node, group, stop))
                        _addresses[$"{member.Id}:group{group}"] = member.Address;
                }

                break;
            case AdminRow.Rollout:
                await RollOutAsync(step, node, stop);
                break;
            case AdminRow.Lead:
                await _steering.LeadAsync(node, step.Port.Group, stop);
                break;
            case Request.Sleep:
                var pause = TimeSpan.FromMilliseconds(int.Parse(step.Arguments, CultureInfo.InvariantCulture));
                await Task.Delay(pause, TimeProvider.System, stop);
                return answer;
            default:
                _down.Add(node);
                await node.KillAsync(stop);
                if (step.Operation != AdminRow.Kill)
                    answer = await RestartAsync(step, node, stop);
                break;
        }

        await _steering.SettleAsync(stop);
        return answer;
    }

    /// <summary>
    /// Restarts a node with the step's changes. Waits for it to find its leader, since it may refuse to start after
    /// opening its ports.
    /// </summary>
    private async Task<JsonNode?> RestartAsync(Request step, INode node, CancellationToken stop)
    {
        var words = AdminRow.ListWords(step);
        var flags = words.SkipWhile(word => word == AdminRow.Wiped).Skip(1).Select(flag => flag.TrimStart('-'));
        var change = words is [AdminRow.With, .. var assignment]
            ? usual with { Assignment = string.Join(' ', assignment).TrimStart('-') }
            : usual with { Joins = step.Operation == AdminRow.Join, Without = [.. flags] };
        if (change.Joins || words is [AdminRow.Wiped, ..])
            await node.WipeAsync(stop);
        await node.ChangeStartAsync(change, stop);
        var start = await node.StartAsync(StartTimeout, stop);
        await _steering.ReplicateAsync(stop);
        await _steering.AwaitExitsAsync(stop);
        var exit = ExitWatcher.FindExit([node]);
        if (exit is { IsCrash: false })
            return ReflectiveClient.FormatError("StartRefused", exit.Signature);
        _down.Remove(node);
        return start.Ready ? "done" : null;
    }
}
