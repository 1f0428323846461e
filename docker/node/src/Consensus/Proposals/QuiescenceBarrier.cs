namespace Elastickv.Node.Consensus.Proposals;

/// <summary>
/// Blocks client proposals while Raft log encryption is switched on. Reopens when the cutover entry is applied, or
/// cancelled before it is appended. Also reopens if leadership is lost: the entry is then applied or discarded before
/// this node proposes again (H-11).
/// </summary>
public class QuiescenceBarrier
{
    private PendingProposal? _marker;

    public BarrierState State { get; private set; }

    /// <summary>Whether the cutover marker's caller has cancelled.</summary>
    protected bool IsGivenUp => _marker is { IsAbandoned: true };

    /// <summary>Returns the cutover marker once in-flight proposals have drained, otherwise null.</summary>
    public PendingProposal? DueMarker(int inFlight)
    {
        if (State == BarrierState.Draining && IsGivenUp)
            Open();
        return State == BarrierState.Draining && inFlight == 0 ? _marker : null;
    }

    /// <exception cref="InvalidOperationException">It is shut already.</exception>
    public void Shut(PendingProposal marker)
    {
        if (State != BarrierState.Open)
            throw new InvalidOperationException("the barrier is shut already");
        (_marker, State) = (marker, BarrierState.Draining);
    }

    public void MarkerAppended() => State = BarrierState.MarkerInLog;

    public virtual void Open() => (_marker, State) = (null, BarrierState.Open);

    /// <summary>Checks whether a new proposal must be rejected. Admin proposals never are.</summary>
    public virtual bool Refuses(ProposalKind kind) => State != BarrierState.Open && kind != ProposalKind.Admin;

    /// <summary>Checks whether an already accepted proposal must wait for the switch to log encryption.</summary>
    public virtual bool Holds(ProposalKind kind) => State == BarrierState.MarkerInLog || (State == BarrierState.Draining && kind != ProposalKind.Admin);

    /// <summary>Opens the barrier, failing the marker if it was not yet appended.</summary>
    public void Fail(Exception error)
    {
        if (State == BarrierState.Draining)
            _marker!.Fail(error);
        Open();
    }
}
