using Elastickv.Node.Consensus;
using Elastickv.Node.Consensus.Loop;
using Elastickv.Node.Logging;
using Elastickv.Node.Raft;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Unscripted;

/// <summary>
/// A leader stays in transfer mode when the target does not take over. It rejects every write for the rest of its term,
/// while its heartbeats prevent an election.
/// Modelled on https://github.com/databendlabs/openraft/issues/1747.
/// </summary>
internal sealed class TransferNeverAborted(NodeLog log) : UnscriptedDefect("transfer-never-aborted", log)
{
    private ulong _transferTerm;

    public override NodeSeams Plant(NodeSeams seams) =>
        AddFilters(seams, context => new LoopFilters { Input = input => Filter(context.Core, input) });

    private LoopInput? Filter(RaftCore core, LoopInput input)
    {
        if (input is LoopInput.Transfer transfer && HasTarget(core, transfer.Target))
            _transferTerm = core.Term;
        var isStuck = core is { Role: Role.Leader, IsTransferring: false } && core.Term == _transferTerm;
        if (!isStuck || input is not LoopInput.Propose propose)
            return input;
        ReportTriggered();
        propose.Proposal.Fail(new NotLeaderException("leadership transfer in progress", mayHaveHappened: false));
        return null;
    }

    /// <summary>Whether the core will start this transfer. A target of 0 stands for any other voter.</summary>
    private static bool HasTarget(RaftCore core, ulong target) =>
        core.Role == Role.Leader && core.ConfState.Voters.Any(id => id != core.Id && (target == 0 || id == target));
}
