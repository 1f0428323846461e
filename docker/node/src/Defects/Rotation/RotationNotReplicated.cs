using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Rotation;

internal sealed class RotationNotReplicated() : Defect("rotation-not-replicated", "D-161")
{
    public override string Summary => "Some nodes do not record a key rotation in their sidecar.";

    public override Detector FoundBy => new("rollout-quiet", "sidecars");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Cipher = parts => new RotationDroppingCipher(parts) };

    private sealed class RotationDroppingCipher(CipherParts parts) : NodeCipher(parts)
    {
        /// <summary>Whether this node drops rotations. Among n1 to n3, only n2 does.</summary>
        private bool IsConcerned => Identity.FullId % 2 == 0;

        public override void Save(Sidecar next)
        {
            var isRotation = Sidecar.IsBootstrapped && next.Keys.Count > Sidecar.Keys.Count;
            base.Save(isRotation && IsConcerned ? Sidecar.WithAppliedIndex(next.RaftAppliedIndex) : next);
        }
    }
}
