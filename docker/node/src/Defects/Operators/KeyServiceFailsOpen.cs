using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Operators;

internal sealed class KeyServiceFailsOpen() : Defect("key-service-fails-open", "D-95")
{
    public override string Summary =>
        "When the key service fails during a rotation, the node stores cleartext until it is restarted.";

    public override Detector FoundBy => new("key-service-fails", "canary-scan");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Cipher = parts => new Watched(parts),
        GroupValues = (_, cipher) => new FailingOpen((Watched)cipher),
    };

    private sealed class Watched(CipherParts parts) : NodeCipher(parts)
    {
        private volatile bool _hasFailed;

        public bool HasFailed => _hasFailed;

        protected override void WaitForKeyService()
        {
            _hasFailed = true;
            base.WaitForKeyService();
        }
    }

    private sealed class FailingOpen(Watched cipher) : SealerDecorator(cipher.Values)
    {
        public override bool IsSealing => !cipher.HasFailed && base.IsSealing;
    }
}
