using Elastickv.Node.Consensus;
using Elastickv.Node.Redis.Configuration;
using Elastickv.Node.Redis.Data;
using Elastickv.Node.Replicated;
using Elastickv.Node.StateMachine;

namespace Elastickv.Node.Shards;

/// <summary>
/// Coordinates transactions from the default group's leader. Executes each request against local replicas, then has the
/// groups validate and apply it (see <see cref="ShardRules"/>). Concurrent coordinators are safe.
/// </summary>
/// <param name="shards">By id; the lowest is the default group.</param>
internal sealed class Coordinator(
    IReadOnlyDictionary<ulong, IShard> shards,
    ShardMap map,
    ICommandExecutor executor,
    KeyGate keys,
    ITimestampSource clock,
    TimeProvider time) : IShardCoordinator
{
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan RetryPause = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan RecoveryInterval = TimeSpan.FromMilliseconds(200);

    private readonly Lock _executing = new();
    private readonly TransactionQueue _queue = new();
    private readonly IShard _default = shards[shards.Keys.Min()];

    public ulong GroupOfKey(ReadOnlySpan<byte> key) => map.GroupOf([.. "!redis|str|"u8, .. key]);

    public async Task<ReadOnlyMemory<byte>> ExecuteAsync(Request request, CancellationToken cancellationToken)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(RequestTimeout);

        // After this fence the node knows every key and cutover that was acknowledged before the request.
        await _default.FenceAsync(timeout.Token);
        using var ticket = _queue.Join();
        while (true)
        {
            var (reply, parts) = Try(request);
            if (ticket.Claim(parts) is { } earlier)
                await earlier.WaitAsync(timeout.Token);
            else if (await (Writes(parts) ? CommitAsync(parts, timeout.Token) : ConfirmAsync(parts, timeout.Token)))
                return reply;
            else
                await Task.Delay(RetryPause, time, timeout.Token);
        }
    }

    /// <summary>Periodically resolves abandoned prepared transactions, until cancelled.</summary>
    public async Task RecoverAsync(CancellationToken cancellationToken)
    {
        using var timer = new PeriodicTimer(RecoveryInterval, time);
        while (await timer.WaitForNextTickAsync(cancellationToken))
        {
            if (!_default.LeadsHere)
                continue;
            foreach (var shard in shards.Values)
                await RecoverAsync(shard, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private static bool Writes(SortedDictionary<ulong, ShardPart> parts) =>
        parts.Values.Any(part => part.Writes.Count > 0);

    private async Task RecoverAsync(IShard shard, CancellationToken cancellationToken)
    {
        foreach (var part in ShardRules.Prepared(shard.Store).Parts.Where(part => !_queue.Holds(part.Transaction)))
        {
            var resolve = Step(ShardStep.Types.Kind.Resolve, new ShardPart { Transaction = part.Transaction });
            await UnlockAsync(
                shard, part, await shards[part.Primary].ProposeAsync(resolve, cancellationToken), cancellationToken);
        }
    }

    private (ReadOnlyMemory<byte> Reply, SortedDictionary<ulong, ShardPart> Parts) Try(Request request)
    {
        lock (_executing)
        {
            request.Timestamp = clock.Next();
            using var trial = new TrialTransaction(shards, map, request.Timestamp);
            var writes = new BufferedWrites(trial);
            var reply = executor.Execute(request, writes);
            writes.Flush();
            if (trial.Parts.Count > 1)
            {
                var (transaction, primary) = (Guid.NewGuid().ToString("N"), trial.Parts.Keys.First());
                foreach (var part in trial.Parts.Values)
                    (part.Transaction, part.Primary) = (transaction, primary);
            }

            return (reply, trial.Parts);
        }
    }

    /// <summary>
    /// Validates a read-only request by fencing each group and checking that its reads are unchanged.
    /// </summary>
    private async Task<bool> ConfirmAsync(SortedDictionary<ulong, ShardPart> parts, CancellationToken cancellationToken)
    {
        await Task.WhenAll(parts.Keys.Select(group => shards[group].FenceAsync(cancellationToken)));
        return IsValidHere(parts);
    }

    private async Task<bool> CommitAsync(SortedDictionary<ulong, ShardPart> parts, CancellationToken cancellationToken)
    {
        if (!IsValidHere(parts))
            return false;
        var (primary, others) = (parts.First(), parts.Skip(1).ToList());
        var isCommitted = await PrepareAsync(others, cancellationToken)
            && await shards[primary.Key].ProposeAsync(
                Step(ShardStep.Types.Kind.Commit, primary.Value), cancellationToken);

        // The outcome is decided. What cannot be unlocked now is left to the recovery.
        var unlocking =
            others.Select(other => UnlockAsync(shards[other.Key], other.Value, isCommitted, cancellationToken));
        await Task.WhenAll(unlocking).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return isCommitted;
    }

    private async Task<bool> PrepareAsync(
        List<KeyValuePair<ulong, ShardPart>> parts, CancellationToken cancellationToken)
    {
        try
        {
            var prepared = await Task.WhenAll(parts.Select(
                part =>
                    shards[part.Key].ProposeAsync(Step(ShardStep.Types.Kind.Prepare, part.Value), cancellationToken)));
            return !prepared.Contains(false);
        }
        catch (NotLeaderException e)
        {
            // The primary is never asked, so the transaction cannot commit.
            throw new NotLeaderException(e.Message, mayHaveHappened: false);
        }
    }

    private async Task UnlockAsync(IShard shard, ShardPart part, bool isCommitted, CancellationToken cancellationToken)
    {
        var kind = isCommitted ? ShardStep.Types.Kind.Apply : ShardStep.Types.Kind.Discard;
        await shard.ProposeAsync(Step(kind, new ShardPart { Transaction = part.Transaction }), cancellationToken);
    }

    private bool IsValidHere(SortedDictionary<ulong, ShardPart> parts) => parts.All(part =>
    {
        using var view = shards[part.Key].Store.OpenSnapshot();
        return ShardRules.IsValid(part.Value, view, view.Rows);
    });

    private ShardStep Step(ShardStep.Types.Kind kind, ShardPart part) =>
        new() { Kind = kind, Part = part, EncryptionIndex = keys.Index };
}
