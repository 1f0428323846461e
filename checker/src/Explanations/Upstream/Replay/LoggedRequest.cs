using System.Text;
using Elastickv.Jepsen.Checker.Formats.Entries;

namespace Elastickv.Jepsen.Checker.Explanations.Replay;

/// <summary>A request in a committed Raft entry, with its replayed outcome.</summary>
internal sealed class LoggedRequest
{
    public ulong Index { get; init; }

    public ulong Term { get; init; }

    public RequestPhase Phase { get; set; }

    /// <summary>The request's snapshot timestamp. Equals <see cref="Commit"/> outside a transaction.</summary>
    public ulong Start { get; set; }

    /// <summary>The commit timestamp, which versions the written rows. Not unique across requests.</summary>
    public ulong Commit { get; set; }

    /// <summary>For a retry, the commit timestamp of the previous attempt; otherwise 0.</summary>
    public ulong PreviousCommit { get; set; }

    public string Primary { get; set; } = "";

    /// <summary>The identity shared by a transaction's phases. Concurrent writes of a key can collide on it.</summary>
    public (string Primary, ulong Start) Transaction => (Primary, Start);

    /// <summary>
    /// Whether the request fails on a node that has not loaded its route catalog. Assumed true for the reference node's
    /// logged commands.
    /// </summary>
    public bool NeedsRoutes { get; set; }

    /// <summary>The route catalog version in the request, or 0. A new cluster has version 1.</summary>
    public ulong RouteVersion { get; set; }

    public List<Mutation> Rows { get; init; } = [];

    public List<string> Reads { get; init; } = [];

    /// <summary>The request's position in its Raft group's list of requests.</summary>
    public int Order { get; set; }

    public RequestOutcome Outcome { get; set; }

    /// <summary>The highest commit timestamp applied in the group before this request.</summary>
    public ulong HighestBefore { get; set; }

    /// <summary>Whether the request wrote rows after its group had applied an equal or higher timestamp.</summary>
    public bool IsLate => Commit <= HighestBefore && Written.Count > 0;

    /// <summary>
    /// Whether the request passed its conflict check only because a longer key hid a row or lock (see
    /// <c>VersionTable.IsHidden</c>).
    /// </summary>
    public bool OverlookedConflict { get; set; }

    /// <summary>The row versions that the request wrote, excluding locks and other transaction records.</summary>
    public List<RowVersion> Written { get; private set; } = [];

    public static LoggedRequest Create(DecodedRequest request, ulong index, ulong term) => new()
    {
        Index = index,
        Term = term,
        Phase = request.HasCommands ? RequestPhase.Commands : (RequestPhase)request.Phase,
        Start = request.Start,
        Commit = request is { Meta: { Primary.IsEmpty: false } meta, Phase: not DecodedRequest.Prepare }
            ? meta.Commit : request.Start,
        PreviousCommit = request.Meta?.Previous ?? 0,
        Primary = Encoding.Latin1.GetString(request.Meta.GetValueOrDefault().Primary.Span),
        NeedsRoutes = request.HasCommands || request.RouteVersion != 0,
        RouteVersion = request.RouteVersion,
        Reads = request.Reads.ConvertAll(key => Encoding.Latin1.GetString(key.Span)),

        // The last mutation of a key counts.
        Rows = request.HasCommands ? [] : [.. request.Rows.Select(row =>
            new Mutation(Encoding.Latin1.GetString(row.UserKey.Span), row.Value?.ToArray()) { IsPrefix = row.IsPrefix })
            .Reverse().DistinctBy(row => row.Key, StringComparer.Ordinal).Reverse()],
    };

    /// <summary>Returns a shallow copy with an empty <c>Written</c> list, for another replay.</summary>
    public LoggedRequest Copy()
    {
        var copy = (LoggedRequest)MemberwiseClone();
        copy.Written = [];
        return copy;
    }
}
