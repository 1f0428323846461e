using System.Security.Cryptography;
using Elastickv.Jepsen.Checker.Formats.Envelopes;

namespace Elastickv.Jepsen.Harness.Clusters.Keys;

/// <summary>A data key (DEK) in wrapped form, as supplied by the caller of the admin service (spec §1.5).</summary>
/// <param name="Id">The key id, never 0.</param>
/// <param name="Wrapped">Nonce 12 ‖ AES-256-GCM ciphertext 32 ‖ tag 16, no AAD (spec §1.4).</param>
internal sealed record DataKey(uint Id, ReadOnlyMemory<byte> Wrapped)
{
    private const int NonceSize = 12;
    private const int TagSize = KeyWrap.WrappedSize - NonceSize - KeyWrap.KeySize;

    /// <summary>
    /// Generates a key and wraps it under <paramref name="kek"/>. Uses the system's secure generator, not the run's
    /// seed.
    /// </summary>
    public static DataKey Create(uint id, ReadOnlySpan<byte> kek)
    {
        ArgumentOutOfRangeException.ThrowIfZero(id);
        ArgumentOutOfRangeException.ThrowIfNotEqual(kek.Length, KeyWrap.KeySize);
        Span<byte> key = stackalloc byte[KeyWrap.KeySize];
        RandomNumberGenerator.Fill(key);
        var wrapped = new byte[KeyWrap.WrappedSize];
        RandomNumberGenerator.Fill(wrapped.AsSpan(0, NonceSize));
        using var gcm = new AesGcm(kek, TagSize);
        gcm.Encrypt(wrapped.AsSpan(0, NonceSize), key, wrapped.AsSpan(NonceSize, key.Length), wrapped.AsSpan(NonceSize + key.Length));
        CryptographicOperations.ZeroMemory(key);
        return new DataKey(id, wrapped);
    }
}
