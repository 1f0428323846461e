using Elastickv.Node.Replicated;
using Elastickv.Node.Shards;
using Elastickv.Node.StateMachine;
using Step = Elastickv.Node.Replicated.RowRequest.Types.Step;

namespace Elastickv.Node.Defects.Upstream.Transactions;

/// <summary>
/// Imitates elastickv's commit across Raft groups: it locks the written keys, commits in the primary group, then
/// commits in the others.
/// </summary>
internal sealed class TwoPhaseCommit(LocalGroups groups)
{
    public bool LeadsAll => groups.Shards.Values.All(shard => shard.LeadsHere);

    /// <summary>Whether COMMIT misses a key's lock when the lock of a longer key sorts before it.</summary>
    public bool StopsAtLongerKeys { get; init; }

    /// <summary>
    /// Runs two-phase commit and returns whether it committed. Reads are validated after the writes are locked. That
    /// validation bypasses the Raft log and ignores other transactions' locks.
    /// </summary>
    public async Task<bool> CommitAsync(
        SortedDictionary<ulong, ShardPart> all, ulong start, CancellationToken cancellationToken)
    {
        var parts = all.Values.Where(part => part.Writes.Count > 0).ToList();
        var meta = new RowMeta(parts[0].Writes[0].Key, Commit: 0);
        var locked = 0;
        while (locked < parts.Count && await SendPartAsync(Step.Prepare, locked))
            locked++;
        if (locked == 0)
            return false;
        meta = meta with { Commit = groups.Clock.Next() };
        await SendPartAsync(locked == parts.Count && all.All(IsUndisturbed) ? Step.Commit : Step.Abort, 0);
        var decision = FindCommit(start, meta) is null ? Step.Abort : Step.Commit;
        Task rest = Task.WhenAll(Enumerable.Range(1, locked - 1).Select(part => SendPartAsync(decision, part)));
        await rest.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return decision == Step.Commit;

        Task<bool> SendPartAsync(Step step, int part) =>
            SendAsync(step, start, meta, [.. Draft.MutationsOf(parts[part])], cancellationToken);
    }

    public RowMeta? FindCommit(ulong start, RowMeta meta) =>
        groups.Shards[groups.Map.GroupOf(meta.Primary.Span)].Store.Get(meta.RecordKey(start), 0) is { } record
            ? meta with { Commit = RowMeta.Read(record) }
            : null;

    public async Task<bool> SendAsync(
        Step step, ulong start, RowMeta meta, RowMutation[] rows, CancellationToken cancellationToken)
    {
        var request = RowTransactions.Create(step, start, meta, rows);
        request.StopsAtLongerKeys = StopsAtLongerKeys;
        return (await groups.ProposeAsync(groups.Map.GroupOf(rows[0].Key.Span), [request], cancellationToken))[0];
    }

    private bool IsUndisturbed(KeyValuePair<ulong, ShardPart> part)
    {
        using var view = groups.Shards[part.Key].Store.OpenSnapshot();
        return ShardRules.IsValidIgnoringLocks(part.Value, view, view.Rows);
    }
}
