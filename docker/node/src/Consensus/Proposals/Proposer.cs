using Elastickv.Node.Encryption;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Raft;
using Elastickv.Node.StateMachine.Entries;

namespace Elastickv.Node.Consensus.Proposals;

/// <summary>
/// Appends proposals, encrypted if required, and completes them when applied (spec §3). Rejects or delays them while
/// log encryption is being enabled. A new leader first applies an entry of its own term, to learn whether encryption is
/// on (H-01). Owned by the Raft loop.
/// </summary>
/// <param name="append">Appends framed data to the log if this node leads.</param>
/// <param name="firstId">The first proposal id; random, so ids do not repeat across restarts.</param>
/// <param name="barrier">The cutover barrier; null for a new one.</param>
public class Proposer(Func<ReadOnlyMemory<byte>, ProposalResult> append, IProposalSealer sealer, ulong firstId, QuiescenceBarrier? barrier = null)
{
    /// <summary>The maximum number of queued proposals, and separately of in-flight ones.</summary>
    public const int Limit = 8192;

    private readonly Queue<InFlightProposal> _inFlight = new();
    private readonly QuiescenceBarrier _barrier = barrier ?? new QuiescenceBarrier();
    private List<PendingProposal> _waiting = [];
    private ulong _nextId = firstId;

    /// <summary>Whether this node leads and has applied an entry of its term.</summary>
    public bool IsEstablished { get; private set; }

    public int InFlight => _inFlight.Count;

    /// <summary>Whether proposals are blocked because Raft log encryption is being enabled.</summary>
    public bool IsShut => _barrier.State != BarrierState.Open;

    /// <summary>
    /// Whether this leader has applied enough of the log to know if an earlier leader enabled log encryption.
    /// </summary>
    protected virtual bool KnowsCutover => IsEstablished;

    /// <summary>Queues a proposal for <see cref="Pump"/>, or fails it if it cannot be admitted.</summary>
    public void Submit(PendingProposal proposal)
    {
        if (_barrier.Refuses(proposal.Kind))
            proposal.Fail(new CutoverInProgressException());
        else if (proposal.Kind == ProposalKind.User && sealer.IsAdmissionStopped)
            proposal.Fail(new EncryptionException(EncryptionError.WriteAdmissionStopped));
        else if (_waiting.Count >= Limit)
            proposal.Fail(new ProposalsFullException());
        else
            _waiting.Add(proposal);
    }

    /// <summary>Appends the queued proposals that are not blocked.</summary>
    public void Pump()
    {
        if (!KnowsCutover)
            return;
        AppendDueMarker();
        if (_waiting.Count == 0)
            return;
        var waiting = _waiting;
        _waiting = [];
        foreach (var proposal in waiting)
        {
            if (!proposal.IsAbandoned && !TryStart(proposal))
                _waiting.Add(proposal);
        }

        AppendDueMarker();
    }

    /// <summary>Completes the proposal at an applied index, or fails it if another term's entry replaced it.</summary>
    public void Applied(ulong index, ulong term, object? reply)
    {
        if (!_inFlight.TryPeek(out var head) || head.Index > index)
            return;
        Invariant.Holds(head.Index == index, $"applied {index}, but the proposal at {head.Index} is unanswered");
        _inFlight.Dequeue();
        if (head.Proposal.Kind == ProposalKind.Marker)
            _barrier.Open();
        if (head.Term == term)
            head.Proposal.Complete(new Applied(index, reply));
        else
            head.Proposal.Fail(NotLeader("leadership lost", mayHaveHappened: false));
    }

    /// <summary>Records that this leader has applied an entry of its own term.</summary>
    public void Establish() => IsEstablished = true;

    /// <summary>Fails all pending proposals and opens the barrier after leadership is lost.</summary>
    public void LeadLost(string reason)
    {
        IsEstablished = false;
        foreach (var entry in _inFlight)
            entry.Proposal.Fail(NotLeader(reason, mayHaveHappened: true));
        _inFlight.Clear();
        _barrier.Fail(NotLeader(reason, mayHaveHappened: false));
        foreach (var proposal in _waiting)
            proposal.Fail(NotLeader(reason, mayHaveHappened: false));
        _waiting.Clear();
    }

    public static NotLeaderException NotLeader(string reason, bool mayHaveHappened) => new(reason, mayHaveHappened);

    /// <summary>
    /// Starts a proposal, or returns false if it must wait. A proposal to enable log encryption first blocks the others
    /// and is appended later.
    /// </summary>
    private bool TryStart(PendingProposal proposal)
    {
        if (_barrier.Holds(proposal.Kind) || _inFlight.Count >= Limit)
            return false;
        if (proposal.Kind == ProposalKind.Marker)
        {
            _barrier.Shut(proposal);
            return true;
        }

        if (sealer.IsActive && !sealer.MaySeal(proposal.Payload.Span))
            return false;
        Append(proposal, seal: sealer.IsActive);
        return true;
    }

    private void AppendDueMarker()
    {
        if (_barrier.DueMarker(_inFlight.Count) is not { } marker)
            return;
        if (Append(marker, seal: false))
            _barrier.MarkerAppended();
        else
            _barrier.Open();
    }

    private bool Append(PendingProposal proposal, bool seal)
    {
        var result = append(Frame(DriftedTags.Swap(proposal.Payload).Span, seal));
        if (!result.IsAppended)
        {
            proposal.Fail(Refusal(result.Outcome, proposal.Payload.Length));
            return false;
        }

        if (seal)
            sealer.Proposed(result.Index);
        _inFlight.Enqueue(new InFlightProposal(result.Index, result.Term, proposal));
        return true;
    }

    private byte[] Frame(ReadOnlySpan<byte> payload, bool seal)
    {
        var data = new byte[ProposalFraming.HeaderSize + payload.Length + (seal ? sealer.Overhead : 0)];
        ProposalFraming.WriteHeader(data, _nextId++);
        if (seal)
            sealer.Seal(payload, data.AsSpan(ProposalFraming.HeaderSize));
        else
            payload.CopyTo(data.AsSpan(ProposalFraming.HeaderSize));
        return data;
    }

    private static Exception Refusal(ProposalOutcome outcome, int size) => outcome switch
    {
        ProposalOutcome.LogFull => new ProposalsFullException(),
        ProposalOutcome.BadSize => new ProposalTooLargeException(size),
        ProposalOutcome.Transferring => NotLeader("leadership transfer in progress", mayHaveHappened: false),
        _ => NotLeader("etcd raft engine is not leader", mayHaveHappened: false),
    };
}
