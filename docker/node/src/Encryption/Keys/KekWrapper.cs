using System.Collections.Immutable;
using System.Security.Cryptography;

namespace Elastickv.Node.Encryption.Keys;

/// <summary>
/// Wraps data keys under the cluster's key encryption key (spec §1.4): <c>nonce 12 ‖ ciphertext 32 ‖ tag 16</c>, no associated data.
/// </summary>
public sealed class KekWrapper
{
    public const int WrappedSize = DataKey.NonceSize + DataKey.Size + DataKey.TagSize;

    private const int FingerprintSize = 8;

    private readonly IKek _kek;
    private readonly TimeProvider _time;

    /// <param name="kek">32 bytes.</param>
    /// <param name="identity">Where the key came from, for messages: <c>file:PATH</c>.</param>
    public KekWrapper(ReadOnlySpan<byte> kek, string identity, TimeProvider? time = null)
    {
        _kek = new LocalKek(new DataKey(kek), identity);
        _time = time ?? TimeProvider.System;
        Identity = identity;
        Fingerprint = [.. HMACSHA256.HashData(kek, "elastickv kek fingerprint v1"u8)[..FingerprintSize]];
    }

    /// <summary>Creates a wrapper for a KEK in a key service, fingerprinted by its URI.</summary>
    internal KekWrapper(IKek service, string uri)
    {
        _kek = service;
        (_time, Identity) = (TimeProvider.System, uri);
        Fingerprint = [.. SHA256.HashData(System.Text.Encoding.UTF8.GetBytes(uri))[..FingerprintSize]];
    }

    private KekWrapper(KekWrapper present, KekWrapper next)
    {
        (_kek, _time, Times, Identity, Fingerprint) = (present._kek, present._time, present.Times, present.Identity, present.Fingerprint);
        Next = next;
    }

    public string Identity { get; }

    /// <summary>The count and total duration of unwraps.</summary>
    public UnwrapTimes Times { get; } = new();

    /// <summary>An 8-byte digest that lets nodes compare KEKs without revealing them.</summary>
    public ImmutableArray<byte> Fingerprint { get; }

    /// <summary>
    /// The replacement KEK, or null. While it is set, keys wrapped under either KEK can be unwrapped.
    /// </summary>
    public KekWrapper? Next { get; }

    public KekWrapper WithNext(KekWrapper next) => new(this, next);

    /// <summary>Checks whether a key is wrapped under this KEK rather than <c>Next</c> or another.</summary>
    public bool IsOwn(ReadOnlySpan<byte> wrapped)
    {
        try
        {
            CryptographicOperations.ZeroMemory(UnwrapOwn(wrapped));
            return true;
        }
        catch (EncryptionException)
        {
            return false;
        }
    }

    /// <summary>Wraps a data key under a fresh random nonce.</summary>
    public byte[] Wrap(ReadOnlySpan<byte> dataKey)
    {
        if (dataKey.Length != DataKey.Size)
            throw new EncryptionException(EncryptionError.BadKeySize, $"got {dataKey.Length} bytes, want {DataKey.Size}");
        return _kek.Wrap(dataKey);
    }

    /// <summary>Decrypts a wrapped data key with this KEK or <c>Next</c>.</summary>
    /// <exception cref="EncryptionException"><see cref="EncryptionError.KekUnwrapFailed"/> for any length but 60 or a wrong tag.</exception>
    public byte[] Unwrap(ReadOnlySpan<byte> wrapped)
    {
        var begin = _time.GetTimestamp();
        try
        {
            return Next is { } next && !IsOwn(wrapped) ? next.UnwrapOwn(wrapped) : UnwrapOwn(wrapped);
        }
        finally
        {
            Times.Add(_time.GetElapsedTime(begin));
        }
    }

    private byte[] UnwrapOwn(ReadOnlySpan<byte> wrapped) => _kek.Unwrap(wrapped);
}
