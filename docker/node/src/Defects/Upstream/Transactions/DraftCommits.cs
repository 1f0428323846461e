using System.Runtime.CompilerServices;
using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Replicated;
using Elastickv.Node.Shards;
using Google.Protobuf;

namespace Elastickv.Node.Defects.Upstream.Transactions;

/// <summary>
/// Commits requests optimistically in a single Raft group, as upstream does: each runs on the leader's snapshot, and
/// its log entry lists the rows that must be unchanged. A node's defects share one instance, to avoid also causing lost
/// appends (U-08) or timestamp collisions (U-43).
/// </summary>
internal sealed class DraftCommits(LocalGroups groups)
{
    /// <summary>
    /// The number of timestamps left unused before each commit. Commands that are applied out of order take these
    /// timestamps.
    /// </summary>
    private const int Gap = 64;

    private static readonly ConditionalWeakTable<LocalGroups, DraftCommits> Shared = [];

    private readonly Lock _lock = new();
    private readonly SortedSet<ulong> _inFlight = [];

    public IShard Shard { get; } = groups.Shards.Values.Single();

    public static DraftCommits Of(LocalGroups groups) => Shared.GetValue(groups, own => new DraftCommits(own));

    public static ByteString KeyOf(ByteString row) => ByteString.CopyFrom(ShardMap.RouteOf(row.Span));

    /// <summary>Returns the row keys of the reads, expanding prefix scans to the rows that exist.</summary>
    public IEnumerable<ByteString> RowsOf(IEnumerable<RowRead> reads) => reads.SelectMany(read => read.IsPrefix
        ? Shard.Store.Scan(read.Key.Memory, 0).Select(row => ByteString.CopyFrom(row.Key))
        : [read.Key]);

    /// <summary>
    /// Tries to commit a request optimistically. Returns its reply, or null to fall back to normal execution, as after
    /// a conflict.
    /// </summary>
    /// <param name="toEntry">Builds the log entry, or returns null to fall back.</param>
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
