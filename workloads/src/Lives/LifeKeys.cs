using System.Security.Cryptography;
using System.Text;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Harness.Clusters.Keys;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>Makes the data keys of a cluster's lives from numbers, so that a replay sends the same bytes.</summary>
/// <param name="CreateByService">Makes a random key that the key service has wrapped; null for a KEK file.</param>
internal sealed record LifeKeys(ReadOnlyMemory<byte> Kek, Func<uint, DataKey>? CreateByService = null)
{
    private const int NonceSize = 12;

    private readonly Dictionary<uint, ReadOnlyMemory<byte>> _served = [];

    /// <summary>Returns 32 bytes that depend only on the name, with this first and last byte.</summary>
    public static byte[] Derive(string name, byte? edges = null)
    {
        var bytes = SHA256.HashData(Encoding.UTF8.GetBytes(name));
        (bytes[0], bytes[^1]) = (edges ?? bytes[0], edges ?? bytes[^1]);
        return bytes;
    }

    /// <param name="edges">The first and last byte of the key and its wrapped form. A key service ignores it.</param>
    public ReadOnlyMemory<byte> Wrap(uint number, byte? edges = null)
    {
        if (CreateByService is not null)
            return _served.TryGetValue(number, out var known) ? known : _served[number] = CreateByService(1).Wrapped;
        var name = $"{Convert.ToHexString(Kek.Span)} {number}";
        var (key, wrapped) = (Derive(name, edges), new byte[KeyWrap.WrappedSize]);
        using var cipher = new AesGcm(Kek.Span, Envelope.TagSize);
        for (var attempt = 0; attempt == 0 || wrapped[^1] != (edges ?? wrapped[^1]); attempt++)
        {
            Derive($"{name} {edges} {attempt}", edges).AsSpan(0, NonceSize).CopyTo(wrapped);
            cipher.Encrypt(
                wrapped.AsSpan(0, NonceSize),
                key, wrapped.AsSpan(NonceSize, key.Length), wrapped.AsSpan(^Envelope.TagSize));
        }

        return wrapped;
    }
}
