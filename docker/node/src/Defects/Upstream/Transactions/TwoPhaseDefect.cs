using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Data;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;
using Elastickv.Node.Shards;
using Google.Protobuf;

namespace Elastickv.Node.Defects.Upstream.Transactions;

/// <summary>
/// Base class of planted bugs that imitate upstream's two-phase commit. An affected request takes locks, and falls back
/// to the normal path on a conflict. Also plants <c>LocksResolvedLate</c> (U-53), which cleans up a deposed leader's
/// locks.
/// </summary>
internal abstract class TwoPhaseDefect(string name) : Plantable(name)
{
    public override IEnumerable<Plantable> Includes => [new LocksResolvedLate()];

    public override IEnumerable<string> Wraps => [nameof(NodeSeams.Writes)];

    /// <inheritdoc cref="TwoPhaseCommit.StopsAtLongerKeys"/>
    protected virtual bool StopsAtLongerKeys => false;

    public override NodeSeams Plant(NodeSeams seams) => Intercept(seams, groups => groups.Shards.Count > 1
        ? (request, stop) => Intercepts(request) ? TryAsync(groups, request, stop) : Task.FromResult<byte[]?>(null)
        : null);

    protected abstract bool Intercepts(Request request);

    /// <summary>
    /// Checks whether the bug can affect a request with these reads and writes. An override may add rows to
    /// <c>parts</c>.
    /// </summary>
    protected abstract bool Affects(SortedDictionary<ulong, ShardPart> parts, LocalGroups groups);

    /// <summary>
    /// Adds each written key's string row to the lock set, since every command reads that row. Returns false if an
    /// added row already holds a value, or the transaction reads a key that it does not write.
    /// </summary>
    private static bool LockKeys(ShardPart part, IShard shard)
    {
        var keys = part.Writes.Select(write => DraftCommits.KeyOf(write.Key)).ToHashSet();
        var rows = keys.Select(key => ByteString.CopyFrom(KeyLayout.String(key.Span, [])))
            .Except(part.Writes.Select(write => write.Key))
            .ToList();
        part.Writes.Add(rows.Select(row => new RowWrite { Key = row }));
        return part.Reads.All(read => keys.Contains(DraftCommits.KeyOf(read.Key)))
            && rows.TrueForAll(row => shard.Store.Get(row.Span, 0) is null);
    }

    private async Task<byte[]?> TryAsync(LocalGroups groups, Request request, CancellationToken cancellationToken)
    {
        var commit = new TwoPhaseCommit(groups) { StopsAtLongerKeys = StopsAtLongerKeys };
        if (!commit.LeadsAll)
            return null;
        await Task.WhenAll(groups.Shards.Values.Select(shard => shard.FenceAsync(cancellationToken)));
        var start = groups.Clock.Next();
        return Run(groups, request) is var (reply, parts) && await commit.CommitAsync(parts, start, cancellationToken)
            ? reply
            : null;
    }

    private (byte[] Reply, SortedDictionary<ulong, ShardPart> Parts)? Run(LocalGroups groups, Request request)
    {
        using var executor = new CommandExecutor(RespLimits.Default);
        using var trial = new TrialTransaction(groups.Shards, groups.Map, request.Timestamp);
        var writes = new BufferedWrites(trial);
        var reply = groups.Commands(executor).Execute(request, writes).ToArray();
        writes.Flush();
        var written = trial.Parts.Where(part => part.Value.Writes.Count > 0).ToList();
        return written.Count > 0 && trial.FindLock() is null
            && written.TrueForAll(part => LockKeys(part.Value, groups.Shards[part.Key]))
            && Affects(trial.Parts, groups)
                ? (reply, trial.Parts)
                : null;
    }
}
