using System.Collections.Immutable;
using Elastickv.Node.Encryption;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Storage.Mvcc;

/// <summary>
/// Counts of a store's versions by data key, from decrypting them all. Used before retiring a storage key and by
/// <c>status --verify</c> (spec §9).
/// </summary>
/// <param name="Clear">Cleartext values.</param>
/// <param name="SealedPerKey">Successfully decrypted values, by key id.</param>
/// <param name="Failures">Rows that failed to decrypt or parse.</param>
/// <param name="FirstFailure">The first failure's message.</param>
public sealed record StoreAudit(long Tombstones, long Clear, ImmutableSortedDictionary<uint, long> SealedPerKey, long Failures, string? FirstFailure)
{
    /// <summary>Checks whether any value may still need the key. Unreadable rows count as needing it.</summary>
    public bool Needs(uint keyId) => Failures > 0 || SealedPerKey.ContainsKey(keyId);

    public static StoreAudit Run(IRowReader rows, IValueSealer? sealer)
    {
        var counter = new Counter(new VersionOpener(sealer));
        rows.Scan([], [], ref counter);
        return new StoreAudit(counter.Tombstones, counter.Clear, counter.SealedPerKey.ToImmutableSortedDictionary(), counter.Failures, counter.FirstFailure);
    }

    private struct Counter(VersionOpener opener) : IRowVisitor
    {
        public Dictionary<uint, long> SealedPerKey { get; } = [];

        public long Tombstones { get; private set; }

        public long Clear { get; private set; }

        public long Failures { get; private set; }

        public string? FirstFailure { get; private set; }

        public bool Visit(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value)
        {
            if (RowKey.IsVersion(key))
                Count(key, value);
            return true;
        }

        private void Count(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value)
        {
            try
            {
                opener.Open(key, value, out var header);
                if (header.IsTombstone)
                    Tombstones++;
                else if (!header.IsEncrypted)
                    Clear++;
                else
                    CountSealed(Envelope.Split(value[ValueHeader.Size..]).KeyId);
            }
            catch (EncryptionException error)
            {
                Failures++;
                FirstFailure ??= $"row {Convert.ToHexString(key)}: {error.Message}";
            }
        }

        private readonly void CountSealed(uint keyId) => SealedPerKey[keyId] = SealedPerKey.GetValueOrDefault(keyId) + 1;
    }
}
