using System.Security.Cryptography;

namespace Elastickv.Node.Encryption.Keys;

/// <summary>A KEK in memory (spec §1.4): <c>nonce 12 ‖ ciphertext 32 ‖ tag 16</c>, no associated data.</summary>
internal sealed class LocalKek(DataKey kek, string identity) : IKek
{
    public byte[] Wrap(ReadOnlySpan<byte> dataKey)
    {
        var wrapped = new byte[KekWrapper.WrappedSize];
        var nonce = wrapped.AsSpan(0, DataKey.NonceSize);
        RandomNumberGenerator.Fill(nonce);
        kek.Seal(
            nonce, dataKey, wrapped.AsSpan(DataKey.NonceSize, DataKey.Size), wrapped.AsSpan(^DataKey.TagSize..), []);
        return wrapped;
    }

    public byte[] Unwrap(ReadOnlySpan<byte> wrapped)
    {
        if (wrapped.Length != KekWrapper.WrappedSize)
        {
            throw new EncryptionException(
                EncryptionError.KekUnwrapFailed, $"wrapped DEK has {wrapped.Length} bytes, want {KekWrapper.WrappedSize}");
        }

        var key = new byte[DataKey.Size];
        try
        {
            kek.Open(
                wrapped[..DataKey.NonceSize],
                wrapped.Slice(DataKey.NonceSize, DataKey.Size),
                wrapped[^DataKey.TagSize..],
                key,
                []);
        }
        catch (EncryptionException mismatch)
        {
            throw new EncryptionException(EncryptionError.KekUnwrapFailed, identity, mismatch);
        }

        return key;
    }
}
