using System.Buffers.Binary;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Raft;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Nonces;

internal sealed class NonceCountPerTerm() : Defect("nonce-count-per-term", "D-04")
{
    public override string Summary => "A node resets its nonce counter when it becomes leader again.";

    public override Detector FoundBy => new("leader-leads-twice", "nonces");

    public override NodeSeams Plant(NodeSeams seams)
    {
        var terms = new Terms();
        return seams with
        {
            Cipher = parts => new NodeCipher(parts with { Nonces = (node, epoch, ceiling) => new Forgetful(node, epoch, ceiling, terms) }),
            Append = (append, cipher) => data => terms.Note(seams.Append(append, cipher)(data)),
        };
    }

    /// <summary>Counts the terms in which this node has appended proposals.</summary>
    private sealed class Terms
    {
        private ulong _term;
        private int _count;

        public int Count => Volatile.Read(ref _count);

        public ProposalResult Note(ProposalResult result)
        {
            if (result.IsAppended && Interlocked.Exchange(ref _term, result.Term) != result.Term)
                Interlocked.Increment(ref _count);
            return result;
        }
    }

    private sealed class Forgetful(ushort nodeId16, ushort localEpoch, ulong ceiling, Terms terms) : NonceFactory(nodeId16, localEpoch, ceiling)
    {
        private readonly Lock _lock = new();
        private int _terms;
        private ulong _forgotten;

        public override void Next(Span<byte> nonce)
        {
            lock (_lock)
            {
                if (terms.Count != _terms)
                    (_terms, _forgotten) = (terms.Count, WriteCount);
                base.Next(nonce);
                BinaryPrimitives.WriteUInt64BigEndian(nonce[4..], BinaryPrimitives.ReadUInt64BigEndian(nonce[4..]) - _forgotten);
            }
        }
    }
}
