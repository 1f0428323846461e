namespace Elastickv.Node.Raft;

/// <summary>The outcome of a proposal, with its index and term if appended.</summary>
public readonly record struct ProposalResult(ProposalOutcome Outcome, ulong Index = 0, ulong Term = 0)
{
    public bool IsAppended => Outcome == ProposalOutcome.Appended;
}
