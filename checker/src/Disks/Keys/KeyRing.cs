using System.Buffers.Binary;
using System.Security.Cryptography;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Sidecars;

namespace Elastickv.Jepsen.Checker.Disks.Keys;

/// <summary>The data keys of a cluster, unwrapped from its sidecars with the KEK. Opens envelopes independently of the node.</summary>
internal sealed class KeyRing : IDisposable
{
    private readonly SortedDictionary<uint, KnownKey> _keys = [];
    private readonly List<KnownKey> _others = [];
    private byte[] _plaintext = new byte[4096];

    public void Add(Sidecar sidecar, Func<ReadOnlyMemory<byte>, byte[]?> unwrap) => Add(WrappedKey.In(sidecar), unwrap);

    /// <summary>Adds every key that can be unwrapped. Where sidecars disagree about an id, each key is tried.</summary>
    public void Add(IEnumerable<WrappedKey> keys, Func<ReadOnlyMemory<byte>, byte[]?> unwrap)
    {
        foreach (var (id, purpose, wrapped) in keys)
        {
            if (unwrap(wrapped) is not { } bytes)
                continue;
            var fingerprint = BinaryPrimitives.ReadUInt128LittleEndian(SHA256.HashData(bytes));
            if (_keys.TryGetValue(id, out var known) && (known.Fingerprint == fingerprint || _others.Exists(other => other.Id == id && other.Fingerprint == fingerprint)))
                continue;
            var opened = new KnownKey(id, purpose, fingerprint, new AesGcm(bytes, Envelope.TagSize));
            if (known is null)
                _keys.Add(id, opened);
            else
                _others.Add(opened);
        }
    }

    public IReadOnlyCollection<KnownKey> Keys => _keys.Values;

    /// <summary>Every key, also the further ones of an id about which sidecars disagree.</summary>
    public IEnumerable<KnownKey> All => _keys.Values.Concat(_others);

    /// <summary>A string that is equal for key rings with the same keys, for use as a cache key.</summary>
    internal string Identity => string.Join(' ', All.Select(key => $"{key.Id}:{key.Purpose}:{key.Fingerprint}"));

    public KnownKey? Find(uint id) => _keys.GetValueOrDefault(id);

    /// <summary>
    /// Opens an envelope under one key. The plaintext stays valid until the next call.
    /// </summary>
    /// <returns>False when it does not authenticate.</returns>
    public bool TryOpen(KnownKey key, Envelope envelope, ReadOnlySpan<byte> aad, out ReadOnlySpan<byte> plaintext)
    {
        // What an envelope of an unknown version holds may mean something else.
        plaintext = default;
        if (!envelope.HasStorageVersion)
            return false;
        if (TryOne(key, envelope, aad, out plaintext))
            return true;
        foreach (var other in _others)
        {
            if (other.Id == key.Id && TryOne(other, envelope, aad, out plaintext))
                return true;
        }

        return false;
    }

    private bool TryOne(KnownKey key, Envelope envelope, ReadOnlySpan<byte> aad, out ReadOnlySpan<byte> plaintext)
    {
        var ciphertext = envelope.Ciphertext;
        if (_plaintext.Length < ciphertext.Length)
            _plaintext = new byte[Math.Max(ciphertext.Length, 2 * _plaintext.Length)];
        var target = _plaintext.AsSpan(0, ciphertext.Length);
        plaintext = target;
        try
        {
            key.Cipher.Decrypt(envelope.NonceBytes, ciphertext, envelope.Tag, target, aad);
            return true;
        }
        catch (AuthenticationTagMismatchException)
        {
            plaintext = default;
            return false;
        }
    }

    public void Dispose()
    {
        foreach (var key in All)
            key.Cipher.Dispose();
    }
}
