using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Workers;

/// <summary>
/// A sequence of Jepsen processes on one node, each with its own connection and one operation at a time. An
/// <see cref="OperationType.Info"/> outcome retires the process, since the operation may still take effect.
/// </summary>
internal sealed class ClientSession(INode node, IWorkload workload, HistoryLog history, ProcessNumbers numbers) : IAsyncDisposable
{
    /// <summary>
    /// The maximum timeout factor. It grows by one for every two consecutive timeouts, since the node may only be slow.
    /// </summary>
    private const int MaxTimeoutGrowth = 3;

    /// <summary>The latency from which a failed operation counts as a timeout.</summary>
    private static readonly TimeSpan ShortestTimeout = TimeSpan.FromSeconds(0.9);

    private int _process = numbers.Take();
    private IClient? _client;
    private int _timeouts;
    private bool _waitsLong;

    public INode Node => node;

    /// <summary>The run's request policy; null for a standalone session.</summary>
    internal RequestPolicy? Policy { get; init; }

    /// <summary>The switch with which faults extend this session's timeout; null if they cannot.</summary>
    internal LongWaits? LongWaits { get; init; }

    /// <summary>How long to wait after the last operation because the cluster has a backlog.</summary>
    internal TimeSpan Backoff { get; private set; }

    private double TimeoutFactor => _waitsLong
        ? LongWaits.TimeoutFactor
        : Math.Max(Policy?.Backpressure.TimeoutFactor ?? 1, Math.Min(1 + (_timeouts / 2), MaxTimeoutGrowth));

    /// <summary>Performs one operation, and records its invocation and completion.</summary>
    public async Task<Completion> InvokeAsync(Func<OperationSlot, Invocation> choose, CancellationToken cancellationToken) =>
        (await TryInvokeAsync(choose, cancellationToken))!;

    /// <summary>
    /// Performs and records one operation, or returns null if <paramref name="choose"/> supplies none.
    /// </summary>
    internal async Task<Completion?> TryInvokeAsync(
        Func<OperationSlot, Invocation?> choose, CancellationToken cancellationToken)
    {
        _client ??= workload.Open(node, TimeoutFactor);
        SentRequest? request = null;
        var invocation = history.TryInvoke(_process, node.Id, slot =>
        {
            // Inside the history's lock, so that two clients never both begin the one trial that is admitted.
            var chosen = choose(slot);
            request = chosen is null ? null : Policy?.Begin(workload.KindOf(chosen), node);
            return chosen;
        });
        if (invocation is null)
            return null;
        var completion = await SendAsync(_client, invocation, cancellationToken);
        history.Complete(_process, node.Id, invocation, completion);
        var kind = workload.KindOf(invocation);
        Policy?.End(request!, kind, completion);
        Backoff = kind.Writes && Policy is not null ? Policy.Backpressure.PauseAfterWrite : TimeSpan.Zero;
        _timeouts = completion.Type != OperationType.Ok && completion.Latency >= ShortestTimeout ? _timeouts + 1 : 0;
        if (completion.Type == OperationType.Info)
            _process = numbers.Take();
        LongWaits?.Record(completion);

        // A client gets its timeout when it is opened.
        var waitedLong = _waitsLong;
        _waitsLong = LongWaits is { IsOn: true };
        if (completion.Type == OperationType.Info || !_client.IsUsable || _waitsLong != waitedLong)
            await DisposeAsync();
        return completion;
    }

    public async ValueTask DisposeAsync()
    {
        if (_client is not null)
            await _client.DisposeAsync();
        _client = null;
    }

    private async Task<Completion> SendAsync(IClient client, Invocation invocation, CancellationToken cancellationToken)
    {
        var time = Policy?.Time ?? TimeProvider.System;
        var leaderBefore = Policy?.Leader.LastKnown;
        var start = time.GetTimestamp();
        Completion completion;
        try
        {
            completion = await client.InvokeAsync(invocation, cancellationToken);
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            completion = Completion.Unknown(Failure.TimedOut, invocation.Value, $"{OwnWords.NoAnswer}timeout");
        }

        completion = completion with { Latency = time.GetElapsedTime(start) };
        if (completion is not { Type: OperationType.Fail, FailsOnlyAtLeader: true })
            return completion;
        var hasLed = Policy is not null && leaderBefore == node && await Policy.Leader.RefreshAsync() == node;
        if (!hasLed)
            _ = Policy?.Leader.RefreshAsync();
        return hasLed ? completion : completion with { Type = OperationType.Info };
    }
}
