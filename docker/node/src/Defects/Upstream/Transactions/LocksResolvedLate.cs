using System.Text;
using Elastickv.Node.Consensus;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;
using Elastickv.Node.Shards;
using Elastickv.Node.StateMachine;
using Elastickv.Node.Storage.Mvcc;
using Google.Protobuf;
using Step = Elastickv.Node.Replicated.RowRequest.Types.Step;

namespace Elastickv.Node.Defects.Upstream.Transactions;

/// <summary>
/// Some scripts over several groups commit as upstream's do: they lock their rows, commit the primary, and then the
/// rest. Locks that a coordinator leaves block their keys until they have expired, and are resolved one by one.
/// </summary>
internal sealed class LocksResolvedLate() : Plantable("U-53")
{
    public override NodeSeams Plant(NodeSeams seams) => seams with { Locks = groups => new TwoPhases(groups) };

    private sealed class TwoPhases(LocalGroups groups) : ILockingCommit
    {
        private const int Every = 4, MaxAttempts = 50, FirstBackoffMs = 5, LongestBackoffMs = 50;

        /// <summary>Counted from when a leader finds the lock. Upstream's 30 s would only make runs longer.</summary>
        private static readonly TimeSpan Lifetime = TimeSpan.FromSeconds(3);

        /// <summary>When each transaction with a lock was found, by its start timestamp.</summary>
        private Dictionary<ulong, long> _found = [];

        /// <summary>The start timestamp of the one transaction in flight, or 0.</summary>
        private ulong _running;

        private int _scripts;

        private bool LeadsAll => groups.Shards.Values.All(shard => shard.LeadsHere);

        public async Task<bool?> TryCommitAsync(
            Request request, SortedDictionary<ulong, ShardPart> parts, CancellationToken cancellationToken)
        {
            if (parts.Count < 2 || request.WordsOf("EVAL") is null || !LeadsAll)
                return null;
            var start = parts.Values.Min(part => part.ReadTimestamp);
            if (start == 0 || !parts.All(part => CanLock(part.Key, part.Value, start))
                || Interlocked.Increment(ref _scripts) % Every != 1
                || Interlocked.CompareExchange(ref _running, start, 0) != 0)
            {
                return null;
            }

            try
            {
                return await CommitAsync([.. parts], start, cancellationToken);
            }
            finally
            {
                Volatile.Write(ref _running, 0);
            }
        }

        public Task BackOffAsync(ByteString row, int attempts, CancellationToken cancellationToken)
        {
            if (attempts <= MaxAttempts)
                return Task.Delay(Math.Min(attempts * FirstBackoffMs, LongestBackoffMs), cancellationToken);
            var key = Encoding.UTF8.GetString(ShardMap.RouteOf(row.Span));
            var error = $"redis txn retry limit exceeded: key: {key}: txn locked";
            groups.Log.Write($"WARN lua script execution failed attempts={attempts} err=\"{error}\"");
            throw new ProposalsFullException(error);
        }

        public async Task ResolveAsync(CancellationToken cancellationToken)
        {
            var locks = groups.Shards.Values.SelectMany(shard => RowLocks.Under(shard.Store, []))
                .Where(one => one.Start != Volatile.Read(ref _running))
                .ToList();
            _found = locks.Select(one => one.Start).Distinct()
                .ToDictionary(start => start, start => _found.GetValueOrDefault(start, groups.Time.GetTimestamp()));
            if (!LeadsAll || locks.Find(one => groups.Time.GetElapsedTime(_found[one.Start]) > Lifetime) is not { } held)
                return;
            var (abort, row) = (RowMeta.Of(held) with { Commit = groups.Clock.Next() }, held.Mutations[1]);

            // The primary is locked first, so this decides the transaction for good.
            if (FindCommit(held.Start, abort) is null)
                await SendAsync(Step.Abort, held.Start, abort, [new() { Key = abort.Primary }], cancellationToken);
            if (FindCommit(held.Start, abort) is { } commit)
                await SendAsync(Step.Commit, held.Start, commit, [row], cancellationToken);
            else if (row.Key != abort.Primary)
                await SendAsync(Step.Abort, held.Start, abort, [row], cancellationToken);
        }

        /// <summary>
        /// Every command reads its key's string row, so a lock on that protects the key. A lock that was deleted at the
        /// start timestamp would add U-37.
        /// </summary>
        private bool CanLock(ulong group, ShardPart part, ulong start)
        {
            var rows = groups.Shards[group].Store.Rows;
            var keys = part.Writes.Select(write => ByteString.CopyFrom(ShardMap.RouteOf(write.Key.Span))).ToHashSet();
            return part.Reads.All(read => keys.Contains(ByteString.CopyFrom(ShardMap.RouteOf(read.Key.Span))))
                && part.Writes.All(write => write.Key.Span.StartsWith("!redis|str|"u8)
                    && !RowChanges.Exist(rows, write.Key.Span, isPrefix: false, start)
                    && !RowChanges.Exist(rows, RowLocks.KeyOf(write.Key.Span), isPrefix: false, start - 1));
        }

        private async Task<bool> CommitAsync(
            List<KeyValuePair<ulong, ShardPart>> parts, ulong start, CancellationToken cancellationToken)
        {
            var meta = new RowMeta(parts[0].Value.Writes[0].Key, Commit: 0);
            var locked = 0;
            while (locked < parts.Count && await SendPartAsync(Step.Prepare, locked))
                locked++;
            if (locked == 0)
                return false;
            meta = meta with { Commit = groups.Clock.Next() };
            await SendPartAsync(locked == parts.Count && parts.TrueForAll(IsUndisturbed) ? Step.Commit : Step.Abort, 0);
            var decision = FindCommit(start, meta) is null ? Step.Abort : Step.Commit;
            Task rest = Task.WhenAll(Enumerable.Range(1, locked - 1).Select(part => SendPartAsync(decision, part)));
            await rest.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return decision == Step.Commit;

            Task<bool> SendPartAsync(Step step, int part) =>
                SendAsync(step, start, meta, [.. Draft.MutationsOf(parts[part].Value)], cancellationToken);
        }

        private bool IsUndisturbed(KeyValuePair<ulong, ShardPart> part)
        {
            using var view = groups.Shards[part.Key].Store.OpenSnapshot();
            return ShardRules.IsUndisturbed(part.Value, view, view.Rows);
        }

        private RowMeta? FindCommit(ulong start, RowMeta meta) =>
            groups.Shards[groups.Map.GroupOf(meta.Primary.Span)].Store.Get(meta.RecordKey(start), 0) is { } record
                ? meta with { Commit = RowMeta.Read(record) }
                : null;

        private async Task<bool> SendAsync(
            Step step, ulong start, RowMeta meta, RowMutation[] rows, CancellationToken cancellationToken)
        {
            var request = RowTransactions.Create(step, start, meta, rows);
            return (await groups.ProposeAsync(groups.Map.GroupOf(rows[0].Key.Span), [request], cancellationToken))[0];
        }
    }
}
