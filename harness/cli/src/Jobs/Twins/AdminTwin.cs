using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Requests.Admin;
using Elastickv.Jepsen.Workloads.Scripts;
using Elastickv.Jepsen.Workloads.Twins;

namespace Elastickv.Jepsen.Cli.Jobs.Twins;

/// <summary>One build in the comparison of admin services. Each sequence starts a cluster, and removes it.</summary>
internal sealed class AdminTwin(RunSubject subject, PlanSettings settings, string folder) : ITwin
{
    private const int MaxLogLines = 20_000;

    private readonly ReflectiveClient _client = new();
    private LifeRunner? _runner;

    public LogKinds Logs { get; } = new();

    /// <summary>The nodes that should be running.</summary>
    public IReadOnlyList<INode> Watched => _runner?.Watched ?? [];

    public int RunningNodes => _runner?.RunningNodes ?? 0;

    /// <summary>The steps since the last <c>START</c>.</summary>
    public Life? Life { get; private set; }

    /// <summary>The outcome of the last row, if that was a step of the life.</summary>
    public LifeOutcome? Outcome { get; private set; }

    /// <summary>Notes that a client may have written to the nodes.</summary>
    public void MarkWritten() => _runner?.IsCopyStale = true;

    public async Task<List<Reply>> SendAsync(RequestSequence sequence, string space, CancellationToken stop)
    {
        var (filter, replies) = (new ReplyFilter(sequence.Table, space, "localhost"), new List<Reply>());
        try
        {
            foreach (var row in sequence.Requests.TakeWhile(_ => replies is not [.., { IsLost: true }]))
                replies.AddRange(await SendRowAsync(row, Placeholders.ShownNamespace, filter, stop));
            var logs = (_runner?.Nodes ?? []).Select(node => node.ReadLogTailAsync(MaxLogLines, stop));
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
            row.Operation is AdminRow.Start or AdminRow.Step ? [] : Watched,
            new Deadline($"the step {row.Name}", Deadline.StepLimit).RunAsync(
                end => TrySendAsync(Placeholders.Fill(row, space, filter.FindField), filter, end), stop),
            stop);

    public async Task DiscardAsync()
    {
        if (Interlocked.Exchange(ref _runner, null) is { } runner)
            await runner.DisposeAsync();
    }

    /// <summary>Takes one step of the life, unless the node has already failed without damage.</summary>
    private async Task<JsonObject> TakeStepAsync(Life life, CancellationToken stop)
    {
        if (life is { Parent.IsDamaged: false, Step.Start: not { Retries: true } } && Outcome is { } last
            && (last.HasExit || last[LifeOutcome.Violations].Contains(LifeViolations.NotServing)))
            return ReflectiveClient.FormatError("NotSent", "the undamaged node failed in the step before");
        Outcome = await _runner!.RunAsync(life, TrialKind.First, stop);
        var reply = Outcome.ToJson();
        if (Outcome[LifeOutcome.Answer].Count > 0)
            reply[LifeSyntax.Refused] = Outcome.IsRefused;
        return reply;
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
                (_runner, Outcome) = (LifeSession.CreateRunner(subject, settings, folder, _client), null);
                _runner.KeepsEvidence = true;
            }

            Life = AdminRow.Continue(Life, request);
            if (AdminRow.IsObserved(request))
                return [filter.Accept(request, await TakeStepAsync(Life, stop))];
            var answer = request.Port.Node > Life.Size.Nodes || request.Port.Group > Life.Size.Groups
                ? ReflectiveClient.FormatError("NotSent", "the cluster has no such node or group")
                : await _runner!.SendAsync(Life, AdminRow.ToStep(request), stop);
            if (ExitWatcher.FindExit(Watched) is { } exit)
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
