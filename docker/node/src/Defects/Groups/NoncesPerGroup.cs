using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Groups;

internal sealed class NoncesPerGroup() : Defect("nonces-per-group", "D-60")
{
    public override string Summary =>
        "Each Raft group counts its own nonces under the shared key, so the groups repeat those of the others.";

    public override Detector FoundBy => new("sharded-rollout", "nonces");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        GroupValues = (options, cipher) => options.IsDefaultGroup ? cipher.Values : new OwnCounter(cipher),
    };

    private sealed class OwnCounter(NodeCipher cipher) : SealerDecorator(cipher.Values)
    {
        private readonly NonceFactory _nonces = new(cipher.Identity.Id16, cipher.PinnedEpoch(Purpose.Storage));

        public override int Seal(
            ReadOnlySpan<byte> header, ReadOnlySpan<byte> rowKey, ReadOnlySpan<byte> value, Span<byte> destination) =>
            new ValueSealer(cipher.Keys) { State = cipher.Values.State! with { Nonces = _nonces } }.Seal(
                header, cipher.Values.StoredKey(rowKey), value, destination);
    }
}
