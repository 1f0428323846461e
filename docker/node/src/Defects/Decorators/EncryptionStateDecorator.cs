using Elastickv.Node.Admin;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Proto;

namespace Elastickv.Node.Defects.Decorators;

/// <summary>A forwarding <c>IEncryptionState</c> whose members defects override.</summary>
internal abstract class EncryptionStateDecorator(IEncryptionState state) : IEncryptionState
{
    public NodeIdentity Identity => state.Identity;

    public bool HasSidecarPath => state.HasSidecarPath;

    public virtual KekWrapper? Kek => state.Kek;

    public Keystore Keys => state.Keys;

    public virtual EncryptionCounters Counters => state.Counters;

    public virtual Sidecar? ReadSidecar() => state.ReadSidecar();

    public ulong KeyChangeIndex => state.KeyChangeIndex;

    public WriterRow? FindWriter(uint dekId, ushort nodeId16) => state.FindWriter(dekId, nodeId16);

    public virtual StoreReport VerifyStore() => state.VerifyStore();

    public virtual RewriteProgress Rewrite(int? rowsPerSecond) => state.Rewrite(rowsPerSecond);
}
