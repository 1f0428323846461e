using System.Collections.Concurrent;
using Elastickv.Node.Consensus;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Resources;

/// <summary>Base class of defects in which the leader leaks one resource per write.</summary>
internal abstract class LeakPerWrite(string name) : Defect(name, "D-191")
{
    /// <summary>Caps the leak to protect the host.</summary>
    private const int MaxLeaks = 8_000;

    public sealed override Detector FoundBy => new("leaks", "leaks");

    public sealed override NodeSeams Plant(NodeSeams seams) =>
        seams with { Clients = group => new Leaking(group, Acquire) };

    protected abstract object Acquire();

    private sealed class Leaking(IConsensus group, Func<object> acquire) : ConsensusDecorator(group)
    {
        private readonly ConcurrentQueue<object> _leaked = new();

        public override Task<Applied> ProposeAsync(
            ReadOnlyMemory<byte> payload, ProposalKind kind, CancellationToken cancellationToken,
            ulong? leadTerm = null)
        {
            if (_leaked.Count < MaxLeaks)
                _leaked.Enqueue(acquire());
            return base.ProposeAsync(payload, kind, cancellationToken, leadTerm);
        }
    }
}
