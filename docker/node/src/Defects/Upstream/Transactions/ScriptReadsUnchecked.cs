using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Defects.Upstream.Clients;
using Elastickv.Node.Replicated;

namespace Elastickv.Node.Defects.Upstream.Transactions;

/// <summary>
/// A script runs on a snapshot at the leader. Its entry lists the keys that it writes and the streams that it reads, so
/// it commits although another key that it read has changed. After a conflict it runs in this node's usual way.
/// </summary>
internal sealed class ScriptReadsUnchecked() : DraftDefect("U-62")
{
    protected override bool Takes(Request request) => request.WordsOf("EVAL") is not null;

    /// <summary>Null if upstream would check all that the script read, or would not log one of its rows.</summary>
    protected override RowRequest? ToEntry(Draft draft, DraftCommits commits)
    {
        var streams = draft.Part.Reads.Select(read => read.Key)
            .Where(row => row.Span.StartsWith("!stream|"u8) && commits.Shard.Store.Get(row.Span, 0) is not null);
        var keys = draft.Part.Writes.Select(write => write.Key).Concat(streams).Select(DraftCommits.KeyOf).ToHashSet();
        var listed = draft.Part.Reads.Where(read => keys.Contains(DraftCommits.KeyOf(read.Key))).ToList();
        return listed.Count == draft.Part.Reads.Count || keys.Any(key => TypeCheckedOnce.IsScratch(key.Span))
            ? null
            : draft.ToRequest(commits.RowsOf(listed));
    }
}
