namespace Elastickv.Node.Consensus;

/// <summary>Too much is waiting to be replicated. Nothing was proposed.</summary>
public sealed class ProposalsFullException(string message) : Exception(message)
{
    public ProposalsFullException()
        : this("raft engine: proposal queue is full")
    {
    }
}
