using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Replicated;
using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Defects.Upstream.Transactions;

/// <summary>
/// Defect: an increment's conflict check stops at a row whose key extends its own. If <c>n10</c> exists, even deleted,
/// two concurrent increments of <c>n1</c> both commit.
/// </summary>
internal sealed class ConflictHidden() : DraftDefect("U-70")
{
    protected override bool Intercepts(Request request) =>
        (request.WordsOf("INCR") ?? request.WordsOf("HINCRBY")) is not null;

    protected override RowRequest? ToEntry(Draft draft, DraftCommits commits)
    {
        using var view = commits.Shard.Store.OpenSnapshot();
        if (!draft.Part.Writes.Any(write => RowChanges.ExistUnderLongerKey(view.Rows, write.Key.Span)))
            return null;
        var entry = draft.ToRequest(commits.RowsOf(draft.Part.Reads));
        entry.StopsAtLongerKeys = true;
        return entry;
    }
}
