using Elastickv.Node.Consensus.Loop;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Raft;
using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;
using Elastickv.Node.Shards;
using Elastickv.Node.StateMachine;

namespace Elastickv.Node.Defects.Upstream.Transactions;

/// <summary>
/// Defect: after a leadership transfer, two SETs of a key get the same commit timestamp, and one is lost.
/// </summary>
/// <remarks>
/// Upstream's old and new leaders share a timestamp range, and the old one forwards stamped requests. Here an early SET
/// on the new leader plays that role. The second SET is skipped, or the first is rejected and its retry treated as
/// done.
/// </remarks>
internal sealed class TimestampsCollide() : Plantable("U-43")
{
    private const int TriesPerTransfer = 3;

    public override IEnumerable<string> Wraps => [nameof(NodeSeams.Writes), nameof(NodeSeams.Loop)];

    public override NodeSeams Plant(NodeSeams seams)
    {
        var tries = 0L;
        var watched = AddFilters(seams, _ => new LoopFilters
        {
            Input = input =>
            {
                if (input is LoopInput.PeerMessage { Message.Type: MessageType.TimeoutNow })
                    Volatile.Write(ref tries, TriesPerTransfer);
                return input;
            },
        });
        return InterceptInOneGroup(
            watched, groups => new Race(groups, () => Interlocked.Decrement(ref tries) >= 0).JoinAsync);
    }

    private sealed class Race(LocalGroups groups, Func<bool> takeTry)
    {
        /// <summary>The minimum length of affected values, which excludes health probes.</summary>
        private const int ShortestValue = 40;

        /// <summary>How far the first SET's read timestamp is moved back to imitate the old leader: 250 ms.</summary>
        private const ulong Lag = 250UL << HybridLogicalClock.CounterBits;

        private static readonly TimeSpan PartnerTimeout = TimeSpan.FromMilliseconds(200);

        private readonly Lock _lock = new();
        private (Request Request, TaskCompletionSource<Task<byte[]?>> Reply)? _waiting;

        public Task<byte[]?> JoinAsync(Request request, CancellationToken cancellationToken)
        {
            if (request.WordsOf("SET") is not [_, var key, { Length: >= ShortestValue }])
                return Task.FromResult<byte[]?>(null);
            lock (_lock)
            {
                if (_waiting is null && takeTry())
                {
                    _waiting = (request, new(TaskCreationOptions.RunContinuationsAsynchronously));
                    return WaitAsync(_waiting.Value.Reply.Task, cancellationToken);
                }

                if (_waiting is not var (first, reply) || reply.Task.IsCompleted || first.Commands[0].Args[1] != key
                    || Run(first) is not { } old || Run(request) is not { } own)
                {
                    return Task.FromResult<byte[]?>(null);
                }

                old.Part.ReadTimestamp -= Lag;
                var attempt = ProposeAsync(old with { Commit = own.Commit }, previous: 0, cancellationToken);
                var rival = ProposeAsync(own, previous: 0, cancellationToken);
                reply.SetResult(RetryAsync(attempt, old, own.Commit, cancellationToken));
                return rival;
            }
        }

        private async Task<byte[]?> WaitAsync(Task<Task<byte[]?>> partner, CancellationToken cancellationToken)
        {
            await Task.WhenAny(partner, Task.Delay(PartnerTimeout, groups.Time, cancellationToken));
            lock (_lock)
                _waiting = null;
            return partner.IsCompleted ? await await partner : null;
        }

        private Draft? Run(Request request)
        {
            using var executor = new CommandExecutor(RespLimits.Default);
            return Draft.Run(groups, executor, request) is { Part.Writes.Count: 1 } draft ? draft : null;
        }

        private async Task<byte[]?> RetryAsync(
            Task<byte[]?> attempt, Draft draft, ulong previous, CancellationToken cancellationToken) =>
            await attempt
            ?? await ProposeAsync(draft with { Commit = groups.Clock.Next() }, previous, cancellationToken);

        private async Task<byte[]?> ProposeAsync(Draft draft, ulong previous, CancellationToken cancellationToken)
        {
            var request = draft.ToRequest(draft.PointReads, previous);
            var applied = await groups.ProposeAsync(groups.Logs.Keys.Single(), [request], cancellationToken);
            return applied[0] ? draft.Reply : null;
        }
    }
}
