using Elastickv.Node.Consensus.Proposals;
using Elastickv.Node.StateMachine;

namespace Elastickv.Node.Consensus.Loop;

/// <summary>
/// Proposes the entries of timers: every 2 s, and at once in a new term or configuration, so that equal
/// histories put them in the same place.
/// </summary>
internal sealed class Housekeeping(ReplicatedState state, Proposer proposer, TimeProvider time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    private (ulong Term, ulong Membership) _seen;
    private long _lastRun;

    public void ProposeIfDue(ulong term, ulong membershipIndex)
    {
        if (!proposer.IsEstablished || proposer.IsShut
            || (_seen == (term, membershipIndex) && time.GetElapsedTime(_lastRun) < Interval))
        {
            return;
        }

        (_seen, _lastRun) = ((term, membershipIndex), time.GetTimestamp());
        foreach (var proposal in state.ListDue().Select(payload => new PendingProposal(payload, ProposalKind.User)))
        {
            // Nobody waits for it; a lost one is due again.
            _ = proposal.Completion.ContinueWith(t => t.Exception, TaskContinuationOptions.OnlyOnFaulted);
            proposer.Submit(proposal);
        }
    }
}
