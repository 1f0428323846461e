using Elastickv.Node.Consensus.Loop;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Raft;
using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine;
using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Defects.Replicas;

/// <summary>
/// Defect: a node killed while applying a backlog loses writes. A marker file tells such a kill from a power loss,
/// which also causes a replay.
/// </summary>
internal sealed class BacklogLostInReplay() : Defect("backlog-lost-in-replay", "D-182")
{
    private static readonly TimeSpan BacklogTime = TimeSpan.FromSeconds(0.5);

    /// <summary>Whether the batch being applied on this thread loses its writes, and whether it is delayed.</summary>
    private static readonly ThreadLocal<(bool IsLost, bool IsSlow)> Batch = new();

    public override string Summary =>
        "A follower that is killed while it applies a backlog loses every SET, INCR and HSET of it for good.";

    public override Detector FoundBy => new("kill-in-backlog", "replicas");

    public override IEnumerable<string> Wraps => [nameof(NodeSeams.Loop)];

    public override NodeSeams Plant(NodeSeams seams) =>
        AddFilters(seams, Watch) with { Commands = executor => new Dropping(executor) };

    private static LoopFilters Watch(LoopContext context)
    {
        var marker = Path.Combine(context.Directory, "applying.tmp");
        var isMarked = File.Exists(marker);
        var lostUntil = isMarked ? context.Core.Commit : 0;
        return new LoopFilters { Batch = Note };

        Ready Note(Ready ready)
        {
            var isBacklog = ready.CommittedEntries.Length >= GroupLoop.Backlog && context.Core.Leader != 0;
            Batch.Value = (ready.CommittedEntries is [var first, ..] && first.Index <= lostUntil, isBacklog);
            if (isBacklog)
                File.WriteAllBytes(marker, []);
            else if (isMarked)
                File.Delete(marker);
            isMarked = isBacklog;
            return ready;
        }
    }

    private sealed class Dropping(ICommandExecutor executor) : ICommandExecutor
    {
        public ReadOnlyMemory<byte> Execute(Request request, IStoreTransaction transaction)
        {
            var (isLost, isSlow) = Batch.Value;
            if (isSlow)
            {
                Batch.Value = (isLost, false);
                Thread.Sleep(BacklogTime);
            }

            var fails = isLost && request.Calls("SET", "INCR", "HSET");
            return executor.Execute(request, fails ? new DroppedWrites(transaction) : transaction);
        }
    }
}
