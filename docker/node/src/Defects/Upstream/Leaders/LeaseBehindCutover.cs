using Elastickv.Node.Consensus.Loop;
using Elastickv.Node.Raft;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine;
using Elastickv.Node.StateMachine.Entries;

namespace Elastickv.Node.Defects.Upstream.Leaders;

/// <summary>
/// Defect: a new leader's timer proposes the clock lease before the leader has applied its log. Behind an uncommitted
/// raft cutover that entry is cleartext, and every node halts at it for good.
/// </summary>
internal sealed class LeaseBehindCutover() : Plantable("U-143")
{
    /// <summary>How long after an election the timer fires, unless the leader has committed by then.</summary>
    private static readonly TimeSpan Delay = TimeSpan.FromMilliseconds(50);

    public override IEnumerable<string> Wraps => [nameof(NodeSeams.Loop)];

    public override NodeSeams Plant(NodeSeams seams) => AddFilters(seams, context =>
    {
        var (core, time) = (context.Core, TimeProvider.System);
        (ulong Term, long? Began) election = default;
        return new LoopFilters { Ticks = Tick };

        int Tick(int due)
        {
            if (core.Role != Role.Leader || core.TermAt(core.Commit) == core.Term
                || context.Cipher is not { IsActive: false, Sidecar.IsBootstrapped: true })
            {
                return due;
            }

            if (election.Term != core.Term)
                election = (core.Term, time.GetTimestamp());
            if (election.Began is { } began && time.GetElapsedTime(began) >= Delay)
            {
                election.Began = null;
                core.Propose(FrameLease(time));
            }

            return due;
        }
    });

    private static byte[] FrameLease(TimeProvider time)
    {
        var ceiling = time.GetUtcNow() + HybridLogicalClock.Lease;
        var lease = ReplicatedState.EncodeCeiling(ceiling.ToUnixTimeMilliseconds());
        byte[] data = [.. new byte[ProposalFraming.HeaderSize], .. DriftedTags.Swap(lease).Span];
        ProposalFraming.WriteHeader(data, (ulong)Random.Shared.NextInt64());
        return data;
    }
}
