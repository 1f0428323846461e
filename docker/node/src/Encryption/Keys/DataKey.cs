using System.Buffers;
using System.Security.Cryptography;
using NSec.Cryptography;

namespace Elastickv.Node.Encryption.Keys;

/// <summary>A 256-bit data key (DEK) for AES-GCM. Safe to use from many threads.</summary>
public sealed class DataKey
{
    public const int Size = 32;

    public const int NonceSize = 12;

    public const int TagSize = 16;

    private readonly byte[] _bytes;

    /// <summary>
    /// The libsodium key, used because OpenSSL's per-call overhead is too high for small writes. Null without AES
    /// instructions.
    /// </summary>
    private readonly Key? _sodium;

    /// <exception cref="EncryptionException"><see cref="EncryptionError.BadKeySize"/> unless the key has 32 bytes.</exception>
    public DataKey(ReadOnlySpan<byte> key)
        : this(key, Aes256Gcm.IsSupported)
    {
    }

    internal DataKey(ReadOnlySpan<byte> key, bool usesSodium)
    {
        if (key.Length != Size)
            throw new EncryptionException(EncryptionError.BadKeySize, $"got {key.Length} bytes, want {Size}");
        _bytes = key.ToArray();
        _sodium = usesSodium ? Key.Import(AeadAlgorithm.Aes256Gcm, key, KeyBlobFormat.RawSymmetricKey) : null;
    }

    /// <summary>Compares key material in constant time.</summary>
    public bool HasBytes(ReadOnlySpan<byte> other) => CryptographicOperations.FixedTimeEquals(_bytes, other);

    /// <summary>Encrypts into <paramref name="ciphertext"/> (same length) and <paramref name="tag"/> (16 bytes).</summary>
    public void Seal(
        ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> plaintext, Span<byte> ciphertext, Span<byte> tag, ReadOnlySpan<byte> associatedData)
    {
        RequireNonce(nonce);
        if (_sodium is null)
        {
            using var cipher = new AesGcm(_bytes, TagSize);
            cipher.Encrypt(nonce, plaintext, ciphertext, tag, associatedData);
            return;
        }

        var rented = ArrayPool<byte>.Shared.Rent(plaintext.Length + TagSize);
        var joined = rented.AsSpan(0, plaintext.Length + TagSize);
        AeadAlgorithm.Aes256Gcm.Encrypt(_sodium, nonce, associatedData, plaintext, joined);
        joined[..^TagSize].CopyTo(ciphertext);
        joined[^TagSize..].CopyTo(tag);
        ArrayPool<byte>.Shared.Return(rented);
    }

    /// <summary>Decrypts and authenticates.</summary>
    /// <exception cref="EncryptionException"><see cref="EncryptionError.Integrity"/> if the tag does not match.</exception>
    public void Open(
        ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> ciphertext, ReadOnlySpan<byte> tag, Span<byte> plaintext, ReadOnlySpan<byte> associatedData)
    {
        if (!TryOpen(nonce, ciphertext, tag, plaintext, associatedData))
            throw new EncryptionException(EncryptionError.Integrity);
    }

    /// <summary>Checks the authentication tag without throwing, for trial decryption.</summary>
    public bool Authenticates(ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> ciphertext, ReadOnlySpan<byte> tag, ReadOnlySpan<byte> associatedData)
    {
        var rented = ArrayPool<byte>.Shared.Rent(ciphertext.Length);
        var fits = TryOpen(nonce, ciphertext, tag, rented.AsSpan(0, ciphertext.Length), associatedData);
        ArrayPool<byte>.Shared.Return(rented, clearArray: fits);
        return fits;
    }

    private static void RequireNonce(ReadOnlySpan<byte> nonce)
    {
        if (nonce.Length != NonceSize)
            throw new EncryptionException(EncryptionError.BadNonceSize, $"got {nonce.Length} bytes, want {NonceSize}");
    }

    private bool TryOpen(
        ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> ciphertext, ReadOnlySpan<byte> tag, Span<byte> plaintext,
        ReadOnlySpan<byte> associatedData)
    {
        RequireNonce(nonce);
        if (_sodium is not null)
        {
            var rented = ArrayPool<byte>.Shared.Rent(ciphertext.Length + TagSize);
            var joined = rented.AsSpan(0, ciphertext.Length + TagSize);
            ciphertext.CopyTo(joined);
            tag.CopyTo(joined[^TagSize..]);
            var fits = AeadAlgorithm.Aes256Gcm.Decrypt(_sodium, nonce, associatedData, joined, plaintext);
            ArrayPool<byte>.Shared.Return(rented);
            return fits;
        }

        try
        {
            using var cipher = new AesGcm(_bytes, TagSize);
            cipher.Decrypt(nonce, ciphertext, tag, plaintext, associatedData);
            return true;
        }
        catch (AuthenticationTagMismatchException)
        {
            return false;
        }
    }
}
