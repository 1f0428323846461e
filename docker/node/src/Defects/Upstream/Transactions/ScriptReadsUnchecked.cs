using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Defects.Upstream.Clients;
using Elastickv.Node.Replicated;

namespace Elastickv.Node.Defects.Upstream.Transactions;

/// <summary>
/// Defect: a script's conflict check covers only the keys it writes and the streams it reads, so it commits although
/// another key it read has changed. After a conflict it executes normally.
/// </summary>
internal sealed class ScriptReadsUnchecked() : DraftDefect("U-62")
{
    protected override bool Intercepts(Request request) => request.WordsOf("EVAL") is not null;

    /// <summary>
    /// Builds an entry with upstream's incomplete read set. Null if that set is complete or a scratch key is involved.
    /// </summary>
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
