using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Proposals;

internal sealed class UnwrapFailureSkipped() : Defect("unwrap-failure-skipped", "D-58")
{
    public override string Summary =>
        "An entry occasionally fails to decrypt, and the replica skips it instead of halting.";

    public override Detector FoundBy => new("rollout-quiet", "replicas");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Cipher = parts => new EntrySkippingCipher(parts) };

    private sealed class EntrySkippingCipher(CipherParts parts) : NodeCipher(parts)
    {
        private const int Every = 20;

        private static readonly byte[] Nothing = ReplicatedState.EncodeCeiling(0);

        /// <summary>A random offset, so that each replica skips different entries.</summary>
        private readonly ulong _place = (ulong)Random.Shared.Next(Every);

        public override ReadOnlyMemory<byte> Open(ulong index, ReadOnlyMemory<byte> payload) =>
            IsActive && index % Every == _place && base.Open(index, payload).Span[0] == 0 ? Nothing : base.Open(index, payload);
    }
}
