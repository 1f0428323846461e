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
/// Defect: locks abandoned by a coordinator block their keys until they expire, and are then resolved one by one. To
/// create such locks, some cross-group scripts use upstream's two-phase commit.
/// </summary>
internal sealed class LocksResolvedLate() : Plantable("U-53")
{
    public override NodeSeams Plant(NodeSeams seams) => seams with { Locks = groups => new TwoPhases(groups) };

    private sealed class TwoPhases(LocalGroups groups) : ILockingCommit
    {
        private const int Every = 4, MaxAttempts = 50, FirstBackoffMs = 5, LongestBackoffMs = 50;

        /// <summary>
        /// The lock lifetime, counted from when a leader finds the lock. Upstream's 30 s would only make runs longer.
        /// </summary>
        private static readonly TimeSpan Lifetime = TimeSpan.FromSeconds(3);

        private readonly TwoPhaseCommit _commit = new(groups);

        /// <summary>When each transaction with a lock was found, by its start timestamp.</summary>
        private Dictionary<ulong, long> _found = [];

        /// <summary>The start timestamp of the one transaction in flight, or 0.</summary>
        private ulong _running;

        private int _scripts;

        public async Task<bool?> TryCommitAsync(
            Request request, SortedDictionary<ulong, ShardPart> parts, CancellationToken cancellationToken)
        {
            if (parts.Count < 2 || request.WordsOf("EVAL") is null || !_commit.LeadsAll)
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
                return await _commit.CommitAsync(parts, start, cancellationToken);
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
            if (!_commit.LeadsAll
                || locks.Find(one => groups.Time.GetElapsedTime(_found[one.Start]) > Lifetime) is not { } held)
                return;
            var (abort, row) = (RowMeta.Of(held) with { Commit = groups.Clock.Next() }, held.Mutations[1]);

            // The primary is locked first, so this decides the transaction for good.
            var primary = new RowMutation { Key = abort.Primary };
            if (_commit.FindCommit(held.Start, abort) is null)
                await _commit.SendAsync(Step.Abort, held.Start, abort, [primary], cancellationToken);
            if (_commit.FindCommit(held.Start, abort) is { } commit)
                await _commit.SendAsync(Step.Commit, held.Start, commit, [row], cancellationToken);
            else if (row.Key != abort.Primary)
                await _commit.SendAsync(Step.Abort, held.Start, abort, [row], cancellationToken);
        }

        /// <summary>
        /// Checks whether a transaction writes only unchanged string rows in this group, and reads only keys that it
        /// writes. Rejects rows whose lock was deleted at the start timestamp, which would trigger a separate
        /// lost-write bug (U-37).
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
    }
}
