using Elastickv.Node.Admin;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Promises;

internal sealed class RepliesOmitOldKeys() : Defect("replies-omit-old-keys", "D-91")
{
    public override string Summary => "GetSidecarState and ResyncSidecar list only the active keys.";

    public override Detector FoundBy => new("operator-commands", "probes");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Admin = seams.Admin with { Telling = state => new ActiveOnly(state) } };

    private sealed class ActiveOnly(IEncryptionState state) : EncryptionStateDecorator(state)
    {
        public override Sidecar? ReadSidecar() => base.ReadSidecar() is { } all
            ? all with { Keys = all.Keys.RemoveRange(all.Keys.Keys.Except([all.ActiveStorage, all.ActiveRaft])) }
            : null;
    }
}
