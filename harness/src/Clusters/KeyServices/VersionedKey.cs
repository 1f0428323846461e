using System.Security.Cryptography;

namespace Elastickv.Jepsen.Harness.Clusters.KeyServices;

/// <summary>The AES-256-GCM key of an emulated key service. Every version of it stays usable.</summary>
internal sealed class VersionedKey
{
    private const int NonceSize = 12, TagSize = 16;

    private readonly byte[] _root = RandomNumberGenerator.GetBytes(32);
    private long _latest = 1;

    public long Latest => Interlocked.Read(ref _latest);

    /// <summary>Adds a version, and returns its number.</summary>
    public long Rotate() => Interlocked.Increment(ref _latest);

    /// <summary>Returns nonce ‖ ciphertext ‖ tag.</summary>
    public byte[] Encrypt(long version, ReadOnlySpan<byte> plaintext, ReadOnlySpan<byte> associatedData)
    {
        var (nonce, body, tag) =
            (RandomNumberGenerator.GetBytes(NonceSize), new byte[plaintext.Length], new byte[TagSize]);
        using var cipher = CreateCipher(version);
        cipher.Encrypt(nonce, plaintext, body, tag, associatedData);
        return [.. nonce, .. body, .. tag];
    }

    /// <summary>Returns null if the bytes were not encrypted with this version and this associated data.</summary>
    public byte[]? Decrypt(long version, ReadOnlySpan<byte> bytes, ReadOnlySpan<byte> associatedData)
    {
        if (bytes.Length < NonceSize + TagSize)
            return null;
        var plaintext = new byte[bytes.Length - NonceSize - TagSize];
        using var cipher = CreateCipher(version);
        try
        {
            cipher.Decrypt(
                bytes[..NonceSize], bytes[NonceSize..^TagSize], bytes[^TagSize..], plaintext, associatedData);
            return plaintext;
        }
        catch (AuthenticationTagMismatchException)
        {
            return null;
        }
    }

    private AesGcm CreateCipher(long version) =>
        new(HMACSHA256.HashData(_root, BitConverter.GetBytes(version)), TagSize);
}
