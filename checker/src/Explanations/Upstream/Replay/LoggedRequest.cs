using System.Text;
using Elastickv.Jepsen.Checker.Formats.Entries;

namespace Elastickv.Jepsen.Checker.Explanations.Replay;

/// <summary>A request in a committed log entry, and what the replay made of it.</summary>
internal sealed class LoggedRequest
{
    public ulong Index { get; init; }

    public ulong Term { get; init; }

    public RequestPhase Phase { get; set; }

    /// <summary>
    /// The timestamp of the snapshot that it read. Outside a transaction it equals <see cref="Commit"/>.
    /// </summary>
    public ulong Start { get; set; }

    /// <summary>The version of the rows that it writes. Two requests can have the same.</summary>
    public ulong Commit { get; set; }

    /// <summary>The commit timestamp of the attempt that it repeats, or 0.</summary>
    public ulong PreviousCommit { get; set; }

    public string Primary { get; set; } = "";

    /// <summary>What the phases of one transaction share. Concurrent writes of a key can share it too.</summary>
    public (string Primary, ulong Start) Transaction => (Primary, Start);

    /// <summary>
    /// Whether it fails on a node that has not loaded its routes. Commands do not say, so they count.
    /// </summary>
    public bool NeedsRoutes { get; set; }

    /// <summary>The version of the route catalog that it names, or 0. A new cluster has version 1.</summary>
    public ulong RouteVersion { get; set; }

    public List<Mutation> Rows { get; init; } = [];

    public List<string> Reads { get; init; } = [];

    /// <summary>Its position among the requests of its group.</summary>
    public int Order { get; set; }

    public RequestOutcome Outcome { get; set; }

    /// <summary>The highest timestamp that its group had applied before it.</summary>
    public ulong HighestBefore { get; set; }

    /// <summary>Whether it wrote rows after its group had applied the same or a higher timestamp.</summary>
    public bool IsLate => Commit <= HighestBefore && Written.Count > 0;

    /// <summary>Whether it passed the check for conflicts only because a longer name hid a row or lock.</summary>
    public bool OverlookedConflict { get; set; }

    /// <summary>The versions that it wrote, without locks and other transaction records.</summary>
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

    /// <summary>The same request, for another replay.</summary>
    public LoggedRequest Copy()
    {
        var copy = (LoggedRequest)MemberwiseClone();
        copy.Written = [];
        return copy;
    }
}
