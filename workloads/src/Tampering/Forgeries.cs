using System.Security.Cryptography;
using System.Text;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters.Keys;

namespace Elastickv.Jepsen.Workloads.Tampering;

/// <summary>Builds the log entries and rows that a node would write (spec §2, §3, §5.1, §6).</summary>
internal static class Forgeries
{
    private const byte Version = 1, Registration = 3, Bootstrap = 4, Operation = 5;
    private const byte Rotation = 1, StorageCutover = 4, RaftCutover = 5;

    public static byte[] CreateRegistration(uint key, string node) => [Registration, Version, .. NameWriter(key, node)];

    public static byte[] CreateBootstrap(DataKey storage, DataKey raft, string node) =>
    [
        Bootstrap, Version, .. Number(storage.Id, 4), .. Sized(storage), .. Number(raft.Id, 4), .. Sized(raft),
        .. Number(2, 4), .. NameWriter(storage.Id, node), .. NameWriter(raft.Id, node),
    ];

    /// <param name="key">The new key, or for a cutover the active key's id with no bytes.</param>
    public static byte[] CreateOperation(bool isRaft, DataKey key, string node) =>
    [
        Operation, Version, key.Wrapped.IsEmpty ? (isRaft ? RaftCutover : StorageCutover) : Rotation,
        .. Number(key.Id, 4), (byte)(isRaft ? KeyPurpose.Raft : KeyPurpose.Storage), .. Sized(key),
        .. NameWriter(key.Id, node),
    ];

    /// <summary>Returns the key and the value of a row of the writer registry.</summary>
    public static (byte[] Key, byte[] Value) CreateRegistryRow(uint key, ulong node, ushort lastEpoch) => (
        [.. Encoding.ASCII.GetBytes(RowNames.Registry), .. Number(key, 4), (byte)'|', .. Number(node, 2)],
        [.. Number(node, 8), 0, 0, .. Number(lastEpoch, 2)]);

    /// <summary>Encrypts a value as node 0 would, so that the nonce is no real node's.</summary>
    /// <param name="bind">Returns the associated data, given an envelope that has only its prefix.</param>
    public static byte[] Seal(uint id, byte[] key, int count, ReadOnlySpan<byte> plain, Func<Envelope, byte[]> bind)
    {
        byte[] prefix = [Envelope.KnownVersion, 0, .. Number(id, 4)], nonce = [0, 0, 0, 0, .. Number((ulong)count, 8)];
        var (sealedText, tag) = (new byte[plain.Length], new byte[Envelope.TagSize]);
        using var cipher = new AesGcm(key, Envelope.TagSize);
        cipher.Encrypt(nonce, plain, sealedText, tag, bind(new Envelope(prefix)));
        return [.. prefix, .. nonce, .. sealedText, .. tag];
    }

    private static byte[] NameWriter(uint key, string node) =>
        [.. Number(key, 4), .. Number(FullNodeId.Of(node), 8), 0, 0];

    private static byte[] Sized(DataKey key) => [.. Number((ulong)key.Wrapped.Length, 4), .. key.Wrapped.Span];

    private static byte[] Number(ulong number, int size) => ByteEdit.ToBigEndian(number, size);
}
