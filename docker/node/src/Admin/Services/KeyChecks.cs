using Elastickv.Node.Encryption;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Transport.Rpc;
using Google.Protobuf;

namespace Elastickv.Node.Admin.Services;

/// <summary>
/// Validates wrapped keys before they are proposed (H-05): every replica must be able to unwrap them, and none may be
/// reused.
/// </summary>
internal static class KeyChecks
{
    /// <exception cref="RpcException">InvalidArgument: the key is not wrapped under this cluster's KEK.</exception>
    public static byte[] Unwrap(KekWrapper kek, ByteString wrapped, string field)
    {
        try
        {
            return kek.Unwrap(wrapped.Span);
        }
        catch (EncryptionException e)
        {
            throw Refusals.InvalidArgument($"{field} is not a DEK wrapped under the cluster's KEK: {e.Message}");
        }
    }

    /// <summary>
    /// Rejects key bytes that another id has. Two ids for one key would reuse nonces, since counters are
    /// independent.
    /// </summary>
    public static void RequireNew(uint newId, byte[] dataKey, Keystore keys)
    {
        foreach ((uint id, DataKey key) in keys.All)
        {
            if (id != newId && key.HasBytes(dataKey))
                throw Refusals.FailedPrecondition($"the new DEK is the one of key_id {id}; make a new one");
        }
    }

    /// <summary>
    /// Requires a new key to be wrapped under the same KEK as the active one, which matters during KEK replacement.
    /// </summary>
    public static void RequirePresentKek(KekWrapper kek, ByteString wrapped, Sidecar sidecar)
    {
        if (kek.IsOwn(wrapped.Span) != kek.IsOwn(sidecar.Keys[sidecar.ActiveStorage].Wrapped.AsSpan()))
            throw Refusals.InvalidArgument("wrapped_new_dek is wrapped under another KEK than the keys of this cluster");
    }

    public static bool IsSame(SidecarKey key, ByteString wrapped) => key.Wrapped.AsSpan().SequenceEqual(wrapped.Span);
}
