using Elastickv.Node.Admin;
using Elastickv.Node.Encryption.Sidecars;

namespace Elastickv.Node.Defects.Decorators;

/// <summary>An encryption state with no sidecar, as if the group had never been bootstrapped.</summary>
internal sealed class BlankState(IEncryptionState state) : EncryptionStateDecorator(state)
{
    public override Sidecar? ReadSidecar() => null;
}
