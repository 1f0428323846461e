using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Replicated;

namespace Elastickv.Node.Defects.Upstream.Transactions;

/// <summary>
/// Defect: a MULTI that reads a key as absent, without writing it, still commits after the key becomes a hash, set or
/// sorted set.
/// </summary>
internal sealed class AbsentKeyUnlisted() : DraftDefect("U-94")
{
    protected override bool Intercepts(Request request) => request.Multi && request.Calls("GET", "EXISTS");

    protected override RowRequest? ToEntry(Draft draft, DraftCommits commits)
    {
        // Only the search for the type of an absent key, or of a stream, gets as far as a stream's row.
        var absent = draft.PointReads
            .Where(row => row.Span.StartsWith("!stream|meta|"u8) && commits.Shard.Store.Get(row.Span, 0) is null)
            .Select(DraftCommits.KeyOf)
            .Except(draft.Part.Writes.Select(write => DraftCommits.KeyOf(write.Key)))
            .ToHashSet();
        var listed = draft.Part.Reads.Where(read =>
            !absent.Contains(DraftCommits.KeyOf(read.Key)) || !IsOfCollection(read.Key.Span));
        return absent.Count == 0 ? null : draft.ToRequest(commits.RowsOf(listed));
    }

    private static bool IsOfCollection(ReadOnlySpan<byte> row) =>
        row.StartsWith("!hs|"u8) || row.StartsWith("!st|"u8) || row.StartsWith("!zs|"u8);
}
