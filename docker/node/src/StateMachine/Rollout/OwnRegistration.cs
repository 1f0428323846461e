using Elastickv.Node.StateMachine.Entries;
using Elastickv.Node.StateMachine.Writers;

namespace Elastickv.Node.StateMachine.Rollout;

/// <summary>
/// Recognises a node's own writer registration, the only payload that the node may encrypt before it is registered
/// (spec §3.4).
/// </summary>
internal static class OwnRegistration
{
    public static bool Is(ReadOnlySpan<byte> payload, Registration own) => payload.SequenceEqual(RegistrationEntry.Encode(own));
}
