using Elastickv.Node.Admin.Services;
using Elastickv.Node.Consensus;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Leaders;

/// <summary>
/// The barrier stays shut when proposing the cutover marker fails in any way: the leadership is lost or being
/// transferred, or the caller gives up. Only a later cutover that succeeds on the same node, or a restart, opens it.
/// </summary>
internal sealed class BarrierKeptAfterFailure() : Defect("barrier-kept-after-failure", "U-09")
{
    public override string Summary =>
        "A node that loses its leadership during EnableRaftEnvelope refuses every write whenever it leads again.";

    public override Detector FoundBy => new("leader-flips-in-cutover", "live");

    public override IEnumerable<string> Wraps => [nameof(AdminSteps.Patience)];

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Group = group => new Shut(group),
        Admin = seams.Admin with { Patience = caller => caller },
    };

    private sealed class Shut(IConsensus group) : ConsensusDecorator(group)
    {
        private volatile bool _isShut;

        public override Task<Applied> ProposeAsync(
            ReadOnlyMemory<byte> payload, ProposalKind kind, CancellationToken cancellationToken, ulong? leadTerm = null) => kind switch
            {
                ProposalKind.Marker => WatchAsync(base.ProposeAsync(payload, kind, cancellationToken, leadTerm)),
                ProposalKind.User when _isShut && Status.IsLeader => Task.FromException<Applied>(new CutoverInProgressException()),
                _ => base.ProposeAsync(payload, kind, cancellationToken, leadTerm),
            };

        private async Task<Applied> WatchAsync(Task<Applied> marker)
        {
            try
            {
                return await marker;
            }
            finally
            {
                _isShut = !marker.IsCompletedSuccessfully;
            }
        }
    }
}
