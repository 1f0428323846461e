using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;

namespace Elastickv.Node.Encryption.Sidecars;

/// <summary>
/// Upstream's fingerprint of a sidecar, kept in the store and in a snapshot's header as <c>BE8 index ‖ SHA-256</c>. It
/// leaves out what differs between replicas: epochs and creation times.
/// </summary>
/// <param name="Index">The last entry that changed the sidecar.</param>
/// <param name="Digest">The SHA-256, in hex.</param>
public sealed record SidecarCheckpoint(ulong Index, string Digest)
{
    public const int Size = sizeof(ulong) + SHA256.HashSizeInBytes;

    public static SidecarCheckpoint Of(Sidecar sidecar)
    {
        var shared = sidecar.Keys.Aggregate(
            sidecar, (all, key) => all.WithKey(key.Key, key.Value with { Created = "", LocalEpoch = 0, Binding = [] }));

        // No string in a sidecar has white space.
        var json = string.Concat(Encoding.UTF8.GetString(SidecarWriter.Write(shared, version: 0)).Split(' ', '\n'));
        return new(sidecar.RaftAppliedIndex, Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(json))));
    }

    /// <exception cref="InvalidDataException">The length is wrong.</exception>
    public static SidecarCheckpoint Decode(ReadOnlySpan<byte> bytes) => bytes.Length == Size
        ? new(BinaryPrimitives.ReadUInt64BigEndian(bytes), Convert.ToHexString(bytes[sizeof(ulong)..]))
        : throw new InvalidDataException("encryption snapshot checkpoint: corrupt durable record");

    public byte[] Encode() => Convert.FromHexString($"{Index:x16}{Digest}");
}
