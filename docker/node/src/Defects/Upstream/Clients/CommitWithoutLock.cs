using Elastickv.Node.Redis.Data;
using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;
using Elastickv.Node.Shards;
using Elastickv.Node.StateMachine;
using Google.Protobuf;
using Step = Elastickv.Node.Replicated.RowRequest.Types.Step;

namespace Elastickv.Node.Defects.Upstream.Clients;

/// <summary>
/// Defect: an occasional SET is acknowledged but lost, because upstream's cross-group COMMIT skips unlocked rows. The
/// defect alternates between aborting the lock and never taking it. Upstream skips PREPARE if an earlier lock was
/// deleted at the transaction's start timestamp.
/// </summary>
internal sealed class CommitWithoutLock() : Defect("commit-without-lock", "U-37")
{
    public override string Summary => "With several Raft groups, a SET is occasionally acknowledged but never stored.";

    public override Detector FoundBy => new("sharded-rollout", "envelopes");

    public override IEnumerable<string> Wraps => [nameof(NodeSeams.Writes)];

    public override NodeSeams Plant(NodeSeams seams) =>
        Intercept(seams, groups => groups.Shards.Count > 1 ? new TwoPhases(groups).SetAsync : null);

    private sealed class TwoPhases(LocalGroups groups)
    {
        private const int Every = 20;

        /// <summary>The minimum length of affected values, which excludes health probes.</summary>
        private const int ShortestValue = 40;

        private int _overwrites;

        public async Task<byte[]?> SetAsync(Request request, CancellationToken cancellationToken)
        {
            if (Overwrite(request) is not { } row || !groups.Shards.Values.All(shard => shard.LeadsHere))
                return null;
            var (round, rest) = Math.DivRem(Interlocked.Increment(ref _overwrites), Every);
            return rest == 1 && await CommitAsync(row, skipsPrepare: round % 2 == 0, cancellationToken)
                ? "+OK\r\n"u8.ToArray()
                : null;
        }

        /// <summary>Returns the mutation of a plain SET that overwrites a value; null for other requests.</summary>
        private RowMutation? Overwrite(Request request)
        {
            if (request is not { Multi: false, Commands: [{ Args: [var name, var key, var value] }] }
                || value.Length < ShortestValue
                || !name.ToStringUtf8().Equals("SET", StringComparison.OrdinalIgnoreCase))
                return null;
            var row = KeyLayout.String(key.Span, []);
            return groups.Shards[groups.Map.GroupOf(row)].Store.Get(row, request.Timestamp) is null
                ? null
                : new RowMutation
                {
                    Key = ByteString.CopyFrom(row),
                    Value = ByteString.CopyFrom(StringBody.Compose(value.Span, 0)),
                };
        }

        private async Task<bool> CommitAsync(RowMutation row, bool skipsPrepare, CancellationToken cancellationToken)
        {
            var secondary = groups.Map.GroupOf(row.Key.Span);
            var primary = groups.Shards.Keys.First(group => group != secondary);
            var marker = new RowMutation { Key = ByteString.CopyFrom([.. "!redis|txn-wide-list|"u8, .. row.Key.Span]) };
            var (first, aborted, commit) = (groups.Clock.Next(), groups.Clock.Next(), groups.Clock.Next());
            var start = skipsPrepare ? aborted : first;
            return await RunAsync(secondary, Of(Step.Prepare, first, 0, row), Of(Step.Abort, first, aborted, row))
                && (!skipsPrepare || await RunAsync(secondary, Of(Step.Prepare, start, 0, row)))
                && await RunAsync(primary, Of(Step.Prepare, start, 0, marker), Of(Step.Commit, start, commit, marker))
                && await RunAsync(secondary, Of(Step.Commit, start, commit, row));

            RowRequest Of(Step step, ulong from, ulong to, RowMutation mutation) =>
                RowTransactions.Create(step, from, to, marker.Key, mutation);

            async Task<bool> RunAsync(ulong group, params RowRequest[] requests) =>
                !(await groups.ProposeAsync(group, requests, cancellationToken)).Contains(false);
        }
    }
}
