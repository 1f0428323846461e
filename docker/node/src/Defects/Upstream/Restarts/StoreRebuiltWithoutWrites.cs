using Elastickv.Node.Consensus.Loop;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine;
using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Defects.Upstream.Restarts;

/// <summary>
/// Defect: a node that rebuilds a deleted store from its log alone drops the Redis writes. Upstream's replay needs the
/// catalog of routes, which that store lacks.
/// </summary>
internal sealed class StoreRebuiltWithoutWrites() : Plantable("U-24")
{
    /// <summary>Whether the batch that this thread applies loses its writes.</summary>
    private static readonly ThreadLocal<bool> IsLost = new();

    public override IEnumerable<string> Wraps => [nameof(NodeSeams.Loop), nameof(StartSteps.CheckStore)];

    public override NodeSeams Plant(NodeSeams seams)
    {
        var isMissing = false;
        return AddFilters(seams, Watch) with
        {
            Start = seams.Start with
            {
                CheckStore = seams.Start.CheckStore + ((store, _) => isMissing = !Directory.Exists(store)),
            },
            Commands = executor => new Routeless(executor),
        };

        LoopFilters Watch(LoopContext context)
        {
            var lostUntil = isMissing && context.Rows.AppliedIndex == 0 ? context.Core.LastIndex : 0;
            return new LoopFilters
            {
                Batch = ready =>
                {
                    IsLost.Value = ready.CommittedEntries is [var first, ..] && first.Index <= lostUntil;
                    return ready;
                },
            };
        }
    }

    private sealed class Routeless(ICommandExecutor executor) : ICommandExecutor
    {
        public ReadOnlyMemory<byte> Execute(Request request, IStoreTransaction transaction) => executor.Execute(
            request,
            IsLost.Value && request.Calls("SET", "INCR", "HSET") ? new DroppedWrites(transaction) : transaction);
    }
}
