using Elastickv.Node.Consensus.Proposals;
using Elastickv.Node.StateMachine;

namespace Elastickv.Node.Consensus.Loop;

/// <summary>
/// Renews the leader's replicated clock ceiling (opcode 0x02) before it is reached, with one proposal in flight at
/// most.
/// </summary>
internal sealed class CeilingLease(HybridLogicalClock clock, Proposer proposer)
{
    private Task<Applied>? _underWay;
    private long _promisedMs;

    public void RenewIfDue()
    {
        if (!proposer.IsEstablished || proposer.IsShut || _underWay is { IsCompleted: false })
            return;
        var ceiling = clock.Ceiling();
        if (ceiling - _promisedMs < HybridLogicalClock.Lease.TotalMilliseconds / 2)
            return;
        _promisedMs = ceiling;
        var proposal = new PendingProposal(ReplicatedState.EncodeCeiling(ceiling), ProposalKind.User);
        _underWay = proposal.Completion;

        // Nobody waits for it; a lost one is replaced by the next.
        _ = _underWay.ContinueWith(t => t.Exception, TaskContinuationOptions.OnlyOnFaulted);
        proposer.Submit(proposal);
    }
}
