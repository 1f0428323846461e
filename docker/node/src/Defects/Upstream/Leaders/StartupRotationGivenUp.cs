using System.Collections.Concurrent;
using Elastickv.Node.Configuration;
using Elastickv.Node.Consensus;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Logging;
using Elastickv.Node.Seams;
using Elastickv.Node.Transport.Rpc;

namespace Elastickv.Node.Defects.Upstream.Leaders;

/// <summary>
/// Defect: one failure of the key service ends a startup rotation for good. The node keeps leading, and refuses writes,
/// key changes and transfers until it is stopped.
/// </summary>
internal sealed class StartupRotationGivenUp() : Plantable("U-145")
{
    private const string Job = "encryption rotate-on-startup";
    private const string Reason = "startup rotation has not completed";

    public override IEnumerable<string> Wraps => [nameof(NodeSeams.Group)];

    public override NodeSeams Plant(NodeSeams seams)
    {
        var gates = new ConcurrentBag<Gate>();
        return seams with { Group = AddGate, Start = seams.Start with { RotationFailed = GiveUp } };

        IConsensus AddGate(IConsensus group)
        {
            var gate = new Gate(seams.Group(group));
            gates.Add(gate);
            return gate;
        }

        void GiveUp(string node, KeyServiceException error, NodeLog log)
        {
            // By node, since the nodes of a test share their seams.
            foreach (var gate in gates.Where(gate => gate.Status.LocalId == node))
                gate.Close();
            var cause = $"{Job}: wrap DEK: kek: {error.Message}";
            log.Write($"WARN {Job} gave up after permanent error err=\"{cause}\"");
            throw new RefusalException($"{Job}: wait before serving: {Job}: permanent failure: {cause}");
        }
    }

    private sealed class Gate(IConsensus group) : ConsensusDecorator(group)
    {
        private volatile bool _isClosed;

        public void Close() => _isClosed = true;

        public override Task<Applied> ProposeAsync(
            ReadOnlyMemory<byte> payload, ProposalKind kind, CancellationToken cancellationToken,
            ulong? leadTerm = null) => _isClosed && kind == ProposalKind.User && Status.IsLeader
            ? Task.FromException<Applied>(new NotLeaderException(Reason, mayHaveHappened: true))
            : base.ProposeAsync(payload, kind, cancellationToken, leadTerm);

        public override Task TransferLeadershipAsync(string? target, CancellationToken cancellationToken) => _isClosed
            ? Task.FromException(new RpcException(RpcCode.Unavailable, Reason))
            : base.TransferLeadershipAsync(target, cancellationToken);
    }
}
