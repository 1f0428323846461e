using Elastickv.Node.Consensus;
using Elastickv.Node.Consensus.Proposals;

namespace Elastickv.Node.Defects.Decorators;

/// <summary>A faulty cutover barrier that can stay closed forever once the marker is appended.</summary>
internal abstract class StickyBarrier : QuiescenceBarrier
{
    private bool _isStuck;

    /// <summary>Whether the barrier should stay closed after the appended marker.</summary>
    protected abstract bool Sticks { get; }

    public sealed override void Open()
    {
        _isStuck |= State == BarrierState.MarkerInLog && Sticks;
        if (!_isStuck)
            base.Open();
    }

    public sealed override bool Holds(ProposalKind kind) => _isStuck ? kind != ProposalKind.Admin : base.Holds(kind);
}
