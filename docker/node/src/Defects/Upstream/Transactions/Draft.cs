using Elastickv.Node.Redis.Data;
using Elastickv.Node.Replicated;
using Elastickv.Node.Shards;
using Elastickv.Node.StateMachine;
using Google.Protobuf;

namespace Elastickv.Node.Defects.Upstream.Transactions;

/// <summary>An uncommitted request, executed on the single group's newest snapshot as upstream's leader does.</summary>
/// <param name="Part">The rows that it read, and those that it would write.</param>
/// <param name="Reply">The reply to send if it commits.</param>
/// <param name="Commit">Its commit timestamp.</param>
internal sealed record Draft(ShardPart Part, byte[] Reply, ulong Commit)
{
    public IEnumerable<ByteString> PointReads => Part.Reads.Where(read => !read.IsPrefix).Select(read => read.Key);

    /// <summary>
    /// Executes a request without committing. Returns null if it writes nothing or gets no valid commit timestamp.
    /// </summary>
    public static Draft? Run(LocalGroups groups, ICommandExecutor executor, Request request)
    {
        using var trial = new TrialTransaction(groups.Shards, groups.Map, request.Timestamp);
        var writes = new BufferedWrites(trial);
        var reply = executor.Execute(request, writes).ToArray();
        writes.Flush();
        var (part, commit) = (trial.Parts.Values.SingleOrDefault(), groups.Clock.Next());
        return part is { Writes.Count: > 0, ReadTimestamp: > 0 } && commit > part.ReadTimestamp
            ? new Draft(part, reply, commit)
            : null;
    }

    public static IEnumerable<RowMutation> MutationsOf(ShardPart part) =>
        part.Writes.Select(row => new RowMutation { Key = row.Key, Value = row.Value, Deletes = !row.HasValue });

    /// <param name="reads">The rows that must not have changed, besides those that it writes.</param>
    /// <param name="previous">The commit timestamp of the attempt that it repeats, or 0.</param>
    public RowRequest ToRequest(IEnumerable<ByteString> reads, ulong previous = 0)
    {
        var meta = new RowMeta(Part.Writes[0].Key, Commit, previous);
        var rows = RowTransactions.Create(RowRequest.Types.Step.OnePhase, Part.ReadTimestamp, meta, MutationsOf(Part));
        rows.Reads.Add(reads.Distinct());
        return rows;
    }
}
