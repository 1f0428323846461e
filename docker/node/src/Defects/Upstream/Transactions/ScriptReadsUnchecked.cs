using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;
using Elastickv.Node.Shards;
using Google.Protobuf;

namespace Elastickv.Node.Defects.Upstream.Transactions;

/// <summary>
/// A script runs on a snapshot at the leader. Its entry lists the keys that it writes and the streams that it reads, so
/// it commits although another key that it read has changed. After a conflict it runs in this node's usual way.
/// </summary>
internal sealed class ScriptReadsUnchecked() : Plantable("U-62")
{
    public override IEnumerable<string> Wraps => [nameof(NodeSeams.Writes)];

    public override NodeSeams Plant(NodeSeams seams) =>
        InterceptInOneGroup(seams, groups => new Scripts(groups).RunAsync);

    private sealed class Scripts(LocalGroups groups)
    {
        /// <summary>One at a time: otherwise a commit could land below another's snapshot, which is U-08.</summary>
        private bool _isBusy;

        public async Task<byte[]?> RunAsync(Request request, CancellationToken cancellationToken)
        {
            var group = groups.Logs.Keys.Single();
            if (request.WordsOf("EVAL") is null || Interlocked.Exchange(ref _isBusy, true))
                return null;
            try
            {
                await groups.Shards[group].FenceAsync(cancellationToken);
                using var executor = new CommandExecutor(RespLimits.Default);
                return Draft.Run(groups, groups.Commands(executor), request) is { } draft
                    && ListReads(draft.Part, groups.Shards[group]) is { } reads
                    && await groups.ProposeAsync(group, [draft.ToRequest(reads)], cancellationToken) is [true]
                    ? draft.Reply
                    : null;
            }
            finally
            {
                Volatile.Write(ref _isBusy, false);
            }
        }

        private static ByteString KeyOf(ByteString row) => ByteString.CopyFrom(ShardMap.RouteOf(row.Span));

        /// <summary>The rows that upstream would check; null if those are all that the script read.</summary>
        private static IEnumerable<ByteString>? ListReads(ShardPart part, IShard shard)
        {
            var streams = part.Reads.Select(read => read.Key)
                .Where(row => row.Span.StartsWith("!stream|"u8) && shard.Store.Get(row.Span, 0) is not null);
            var keys = part.Writes.Select(write => write.Key).Concat(streams).Select(KeyOf).ToHashSet();
            var listed = part.Reads.Where(read => keys.Contains(KeyOf(read.Key))).ToList();
            return listed.Count == part.Reads.Count ? null : listed.SelectMany(RowsOf);

            IEnumerable<ByteString> RowsOf(RowRead read) => read.IsPrefix
                ? shard.Store.Scan(read.Key.Memory, 0).Select(row => ByteString.CopyFrom(row.Key))
                : [read.Key];
        }
    }
}
