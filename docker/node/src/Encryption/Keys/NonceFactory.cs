using System.Buffers.Binary;

namespace Elastickv.Node.Encryption.Keys;

/// <summary>
/// Thread-safe nonce generator for one key purpose and process: <c>BE2 node_id16 ‖ BE2 local_epoch ‖ BE8
/// write_count</c>, counting from 1 (spec §2.5). Nonces are unique only if the incremented epoch is durable first.
/// </summary>
/// <param name="nodeId16">Low 16 bits of the node's full id.</param>
/// <param name="ceiling">Writes allowed per key and process.</param>
public class NonceFactory(ushort nodeId16, ushort localEpoch, ulong ceiling = NonceFactory.DefaultCeiling)
{
    /// <summary>The default limit of 2^32 writes per key and process.</summary>
    public const ulong DefaultCeiling = 1UL << 32;

    private ulong _count;
    private ulong _countAtKeyChange;

    public ushort NodeId16 => nodeId16;

    public ushort LocalEpoch => localEpoch;

    /// <summary>Nonces issued since the process started.</summary>
    public ulong WriteCount => Volatile.Read(ref _count);

    /// <summary>Nonces issued under the active key.</summary>
    public ulong WritesUnderKey => WriteCount - Volatile.Read(ref _countAtKeyChange);

    /// <summary>
    /// Whether new writes must be refused until key rotation, because 90 % of the key's nonce budget is used. The rest
    /// is reserved for committed entries, which must not fail.
    /// </summary>
    public bool AdmissionStopped => WritesUnderKey >= ceiling - (ceiling / 10);

    /// <summary>Writes the next nonce, 12 bytes.</summary>
    /// <exception cref="EncryptionException">
    /// <see cref="EncryptionError.WriteCountExhausted"/>, until the key changes.
    /// </exception>
    public virtual void Next(Span<byte> nonce)
    {
        var count = Take();
        BinaryPrimitives.WriteUInt16BigEndian(nonce, nodeId16);
        BinaryPrimitives.WriteUInt16BigEndian(nonce[2..], localEpoch);
        BinaryPrimitives.WriteUInt64BigEndian(nonce[4..], count);
    }

    /// <summary>Resets the per-key write budget after a rotation. The nonce counter keeps increasing.</summary>
    public void KeyChanged() => Volatile.Write(ref _countAtKeyChange, WriteCount);

    // Never increments past the ceiling, so that exhaustion stays and the counter cannot wrap into used values.
    private ulong Take()
    {
        var count = Volatile.Read(ref _count);
        while (true)
        {
            if (count - Volatile.Read(ref _countAtKeyChange) >= ceiling || count == ulong.MaxValue)
                throw new EncryptionException(EncryptionError.WriteCountExhausted, $"after {count} writes");
            var seen = Interlocked.CompareExchange(ref _count, count + 1, count);
            if (seen == count)
                return count + 1;
            count = seen;
        }
    }
}
