using System.Runtime.CompilerServices;
using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Replicated;
using Elastickv.Node.Shards;
using Google.Protobuf;

namespace Elastickv.Node.Defects.Upstream.Transactions;

/// <summary>
/// Commits requests in the only group as upstream does: each runs on a snapshot at the leader, and its entry lists the
/// rows that must not have changed. The defects of a node share one, so that they add neither U-08 nor U-43.
/// </summary>
internal sealed class DraftCommits(LocalGroups groups)
{
    /// <summary>A command that is overtaken gets the next timestamp. So many are left free for those.</summary>
    private const int Gap = 64;

    private static readonly ConditionalWeakTable<LocalGroups, DraftCommits> Shared = [];

    private readonly Lock _lock = new();
    private readonly SortedSet<ulong> _inFlight = [];

    public IShard Shard { get; } = groups.Shards.Values.Single();

    public static DraftCommits Of(LocalGroups groups) => Shared.GetValue(groups, own => new DraftCommits(own));

    public static ByteString KeyOf(ByteString row) => ByteString.CopyFrom(ShardMap.RouteOf(row.Span));

    /// <summary>The rows that these reads have found, or looked for by name.</summary>
    public IEnumerable<ByteString> RowsOf(IEnumerable<RowRead> reads) => reads.SelectMany(read => read.IsPrefix
        ? Shard.Store.Scan(read.Key.Memory, 0).Select(row => ByteString.CopyFrom(row.Key))
        : [read.Key]);

    /// <summary>Returns the reply, or null if the request is to run as usual, as after a conflict.</summary>
    /// <param name="request">The request.</param>
    /// <param name="toEntry">Makes its entry; null to have it run as usual.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    public async Task<byte[]?> TryAsync(
        Request request, Func<Draft, RowRequest?> toEntry, CancellationToken cancellationToken)
    {
        await Shard.FenceAsync(cancellationToken);
        if (Begin(request) is not { } draft)
            return null;
        try
        {
            return toEntry(draft) is { } entry
                && await groups.ProposeAsync(Shard.Id, [entry], cancellationToken) is [true]
                ? draft.Reply
                : null;
        }
        finally
        {
            lock (_lock)
                _inFlight.Remove(draft.Commit);
        }
    }

    private Draft? Begin(Request request)
    {
        using var executor = new CommandExecutor(RespLimits.Default);
        lock (_lock)
        {
            if (Draft.Run(groups, groups.Commands(executor), request) is not { } draft)
                return null;

            // A commit in flight may yet land below the snapshot.
            if (_inFlight.Count > 0)
                draft.Part.ReadTimestamp = Math.Min(draft.Part.ReadTimestamp, _inFlight.Min - 1);
            var commit = Enumerable.Range(0, Gap).Max(_ => groups.Clock.Next());
            return commit > draft.Commit && _inFlight.Add(commit) ? draft with { Commit = commit } : null;
        }
    }
}
