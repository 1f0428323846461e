using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Disks;

internal sealed class SidecarIndexDeferred() : Defect("sidecar-index-deferred", "D-85")
{
    public override string Summary =>
        "The sidecar's applied index lags one change behind, so a healthy node refuses to start.";

    public override Detector FoundBy => new("restart-after-entry", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Cipher = parts => new Late(parts) };

    private sealed class Late(CipherParts parts) : NodeCipher(parts)
    {
        private ulong _applied = parts.Sidecar.RaftAppliedIndex;

        public override void Save(Sidecar next)
        {
            var before = _applied;
            _applied = next.RaftAppliedIndex;
            base.Save(next with { RaftAppliedIndex = before });
        }
    }
}
