using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Requests.Admin;
using Elastickv.Jepsen.Workloads.Twins;

namespace Elastickv.Jepsen.Cli.Jobs.Twins;

/// <summary>One build in the comparison of admin services. Each sequence starts a cluster, and removes it.</summary>
internal sealed class AdminTwin(RunSubject subject, PlanSettings settings, string folder) : ITwin
{
    private const int MaxLogLines = 20_000;

    private readonly ReflectiveClient _client = new();
    private AdminCluster? _cluster;
    private LifeRunner? _runner;
    private Life? _life;
    private LifeOutcome? _outcome;

    public LogKinds Logs { get; } = new();

    /// <summary>The nodes that should be running.</summary>
    public IReadOnlyList<INode> Watched => _cluster?.Watched ?? [];

    public async Task<List<Reply>> SendAsync(RequestSequence sequence, string space, CancellationToken stop)
    {
        var (filter, replies) = (new ReplyFilter(sequence.Table, space, "localhost"), new List<Reply>());
        try
        {
            foreach (var row in sequence.Requests.TakeWhile(_ => replies is not [.., { IsLost: true }]))
                replies.AddRange(await SendRowAsync(row, Placeholders.ShownNamespace, filter, stop));
            var logs = (_cluster?.Nodes ?? []).Select(node => node.ReadLogTailAsync(MaxLogLines, stop));
            Logs.Add((await Task.WhenAll(logs)).SelectMany(lines => lines));
            return replies;
        }
        finally
        {
            await DiscardAsync();
        }
    }

    /// <summary>
    /// Sends one admin request, watching for node exits. The cluster persists until the next <c>START</c>.
    /// </summary>
    public Task<List<Reply>> SendRowAsync(Request row, string space, ReplyFilter filter, CancellationToken stop) =>
        ExitWatcher.WatchAsync(
            row.Operation == AdminRow.Start ? [] : Watched,
            new Deadline($"the step {row.Name}", Deadline.StepLimit).RunAsync(
                end => TrySendAsync(Placeholders.Fill(row, space, filter.FindField), filter, end), stop),
            stop);

    public async Task DiscardAsync()
    {
        if (Interlocked.Exchange(ref _cluster, null) is { } cluster)
            await cluster.DisposeAsync();
        if (Interlocked.Exchange(ref _runner, null) is { } runner)
            await runner.DisposeAsync();
    }

    /// <summary>Runs one lifecycle test step, unless the node already failed without an injected fault.</summary>
    private async Task<JsonObject> TakeStepAsync(Life life, CancellationToken stop)
    {
        if (life is { Parent: { Fault: null }, Step.Verb: not "retry" }
            && (_outcome!.HasExit || _outcome[LifeOutcome.Violations].Contains(LifeViolations.NotServing)))
            return ReflectiveClient.FormatError("NotSent", "the undamaged node failed in the step before");
        _runner ??= LifeSession.CreateRunner(subject, settings, folder);
        _outcome = await _runner.RunAsync(life, isReplay: false, stop);
        return _outcome.ToJson();
    }

    private async Task<List<Reply>> TrySendAsync(Request request, ReplyFilter filter, CancellationToken stop)
    {
        try
        {
            if (request.Operation == AdminRow.Start)
            {
                await DiscardAsync();
                if (Directory.Exists(folder))
                    Directory.Delete(folder, recursive: true);
            }

            _life = AdminRow.Continue(_life, request);
            if (_life is not null)
                return [filter.Accept(request, await TakeStepAsync(_life, stop))];
            _cluster ??= await AdminCluster.CreateAsync(subject, settings, request, folder, stop);
            var answer = await _cluster.SendAsync(request, _client, stop);
            if (ExitWatcher.FindExit(_cluster.Watched) is { } exit)
                return [ExitWatcher.Lose(request, exit)];
            return [answer is null ? Reply.CreateLost(request, "timeout") : filter.Accept(request, answer)];
        }
        catch (Exception failure) when (failure is ClusterException or GrpcException or FormatException)
        {
            var lost = Reply.CreateLost(request, failure.Message);
            return [lost with { LacksCluster = request.Operation == AdminRow.Start }];
        }
    }
}
