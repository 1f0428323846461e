using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Rotation;

internal sealed class StorageKeyLingers() : Defect("storage-key-lingers", "D-163")
{
    public override string Summary =>
        "After a storage key rotation, the values of the next twenty entries are encrypted under the old key.";

    public override Detector FoundBy => new("rollout-quiet", "envelopes");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Cipher = parts => new Slow(parts) };

    private sealed class Slow(CipherParts parts) : NodeCipher(parts)
    {
        private const int Entries = 20;

        private uint _old;
        private int _left;

        public override void Save(Sidecar next)
        {
            if (Sidecar.IsBootstrapped && next.ActiveStorage != Sidecar.ActiveStorage)
                (_old, _left) = (Sidecar.ActiveStorage, Entries);
            base.Save(next);
        }

        /// <summary>Selects the old or new storage key just before each entry is applied.</summary>
        public override ReadOnlyMemory<byte> Open(ulong index, ReadOnlyMemory<byte> payload)
        {
            Values.State = Values.State! with { KeyId = _left > 0 ? _old : Sidecar.ActiveStorage };
            _left = Math.Max(0, _left - 1);
            return base.Open(index, payload);
        }
    }
}
