using Elastickv.Node.Admin.Services;
using Elastickv.Node.Consensus;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Leaders;

/// <summary>
/// Defect: a node keeps blocking writes after it fails to propose the Raft cutover entry, through a lost or
/// transferring leadership or a cancelled call. Only a restart or a successful cutover on that node unblocks writes.
/// </summary>
internal sealed class BarrierKeptAfterFailure() : Defect("barrier-kept-after-failure", "U-09")
{
    public override string Summary =>
        "A node that loses leadership during EnableRaftEnvelope rejects every write whenever it is leader again.";

    public override Detector FoundBy => new("leader-flips-in-cutover", "live");

    public override IEnumerable<string> Wraps => [nameof(AdminSteps.Patience)];

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Group = group => new Shut(group),
        Admin = seams.Admin with { Patience = caller => caller },
    };

    private sealed class Shut(IConsensus group) : ConsensusDecorator(group)
    {
        /// <summary>
        /// A delay that makes leadership transfers as slow as upstream's, which reject proposals meanwhile.
        /// </summary>
        private static readonly TimeSpan TransferTime = TimeSpan.FromMilliseconds(250);

        /// <summary>How long the marker waits, so that a transfer meets it on a busy machine too.</summary>
        private static readonly TimeSpan DrainTime = TimeSpan.FromMilliseconds(150);

        private volatile bool _isShut;
        private int _transfers;

        public override Task<Applied> ProposeAsync(
            ReadOnlyMemory<byte> payload, ProposalKind kind, CancellationToken cancellationToken,
            ulong? leadTerm = null)
        {
            if (kind == ProposalKind.Marker)
                return ProposeMarkerAsync(payload, leadTerm, cancellationToken);
            return kind == ProposalKind.User && _isShut && Status.IsLeader
                ? Task.FromException<Applied>(new CutoverInProgressException())
                : base.ProposeAsync(payload, kind, cancellationToken, leadTerm);
        }

        public override async Task TransferLeadershipAsync(string? target, CancellationToken cancellationToken)
        {
            Interlocked.Increment(ref _transfers);
            try
            {
                await Task.Delay(TransferTime, cancellationToken);
                await base.TransferLeadershipAsync(target, cancellationToken);
            }
            finally
            {
                Interlocked.Decrement(ref _transfers);
            }
        }

        private async Task<Applied> ProposeMarkerAsync(
            ReadOnlyMemory<byte> payload, ulong? leadTerm, CancellationToken cancellationToken)
        {
            Applied? applied = null;
            try
            {
                await Task.Delay(DrainTime, cancellationToken);
                if (Volatile.Read(ref _transfers) > 0)
                    throw new NotLeaderException(
                        "etcd raft leadership transfer is in progress", mayHaveHappened: false);
                return applied = await base.ProposeAsync(payload, ProposalKind.Marker, cancellationToken, leadTerm);
            }
            finally
            {
                _isShut = applied is null;
            }
        }
    }
}
