using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Formats.Entries;

/// <summary>
/// A request of a single step, whose rows and their version follow from the log alone. The version of the reference
/// node's commands is later if the store has that one already.
/// </summary>
/// <param name="Start">The timestamp at which it read.</param>
/// <param name="Commit">The version that its rows have.</param>
/// <param name="Rows">The rows, as far as the request itself tells, the last of a key being the one that counts.</param>
/// <param name="Reads">Keys that must not have changed since <paramref name="Start"/>, or it writes nothing.</param>
internal sealed record WriteRequest(ulong Start, ulong Commit, ImmutableArray<RequestedRow> Rows, ImmutableArray<ReadOnlyMemory<byte>> Reads)
{
    /// <summary>Whether <see cref="Commit"/> is raised above the last version of the store when it is applied.</summary>
    public bool MayRise { get; private init; }

    /// <summary>The commit timestamp of the attempt that it repeats, or 0. If that one wrote, this one does not.</summary>
    public ulong Previous { get; private init; }

    /// <summary>No hybrid timestamp is smaller: it has milliseconds since 1970 above 16 bits.</summary>
    private const ulong SmallestTimestamp = 1UL << 40;

    /// <summary>The requests of an entry; none when it is of another kind, malformed, or one step of several.</summary>
    public static IReadOnlyList<WriteRequest> Of(ReadOnlyMemory<byte> payload) => Of(payload, out _);

    /// <summary>The same, and whether they are all that the entry writes.</summary>
    public static IReadOnlyList<WriteRequest> Of(ReadOnlyMemory<byte> payload, out bool isWhole)
    {
        var entry = DecodedEntry.Decode(payload);
        var requests = entry.Requests.Select(Create).OfType<WriteRequest>().ToList();
        isWhole = EntryFormat.HasRequests(payload.Span) && entry.IsWhole && requests.Count == entry.Requests.Count;
        return requests;
    }

    private static WriteRequest? Create(DecodedRequest request)
    {
        // A transaction starts at the last version of its store, which is 1 in a new cluster.
        var commit = request.Meta?.Commit ?? request.Start;
        if (request.Phase != DecodedRequest.OnePhase || request.Start == 0 || commit < SmallestTimestamp
            || request.Rows.Exists(row => row.IsPrefix))
            return null;
        var isRefused = request.Rows.Exists(row => RowKey.IsReserved(row.UserKey.Span));
        return new WriteRequest(request.Start, commit, isRefused ? [] : [.. request.Rows], [.. request.Reads])
        {
            MayRise = request.HasCommands,
            Previous = request.Meta?.Previous ?? 0,
        };
    }
}
