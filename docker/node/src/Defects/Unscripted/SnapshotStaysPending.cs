using Elastickv.Node.Consensus.Loop;
using Elastickv.Node.Logging;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Unscripted;

/// <summary>
/// Defect: a failed snapshot stays marked as in progress. The process then never takes another snapshot or compacts its
/// log. Modelled on https://github.com/goraft/raft/pull/242.
/// </summary>
internal sealed class SnapshotStaysPending(NodeLog log) : UnscriptedDefect("snapshot-stays-pending", log)
{
    public override NodeSeams Plant(NodeSeams seams) => AddFilters(seams, _ => new LoopFilters { Input = Filter });

    private LoopInput? Filter(LoopInput input)
    {
        if (input is not LoopInput.SnapshotWritten { File: null })
            return input;
        ReportTriggered();
        return null;
    }
}
