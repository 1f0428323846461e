using Elastickv.Node.Consensus.Loop;
using Elastickv.Node.Logging;
using Elastickv.Node.Raft;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Unscripted;

/// <summary>
/// A failed snapshot transfer is not reported to the Raft core. The leader waits for it for the rest of its term, and
/// sends that follower nothing but heartbeats.
/// Modelled on https://github.com/etcd-io/etcd/issues/10225.
/// </summary>
internal sealed class SnapshotFailureUnreported(NodeLog log) : UnscriptedDefect("snapshot-failure-unreported", log)
{
    public override NodeSeams Plant(NodeSeams seams) =>
        AddFilters(seams, context => new LoopFilters { Input = input => Filter(context.Core, input) });

    private LoopInput? Filter(RaftCore core, LoopInput input)
    {
        if (input is not LoopInput.SnapshotSent { Arrived: false } failed)
            return input;
        var isAwaited = core.Members.Any(member => member.Id == failed.Id && member.State == ProgressState.Snapshot);
        if (core.Role == Role.Leader && isAwaited)
            ReportTriggered();
        return null;
    }
}
