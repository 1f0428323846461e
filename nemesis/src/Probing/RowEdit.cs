using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Promises;

namespace Elastickv.Jepsen.Nemesis.Probing;

/// <summary>One way to tamper with the newest version of a key, without knowing any encryption key.</summary>
/// <param name="Probe">The read that must then fail; null for the control, which only damages the ciphertext.</param>
/// <param name="Apply">Makes the new raw value from its own, its older version's and another key's.</param>
internal sealed record RowEdit(Probe? Probe, Func<byte[], byte[], byte[], byte[]> Apply)
{
    public static ImmutableArray<RowEdit> All { get; } =
    [
        Flip(null, ^(Envelope.TagSize + 1), 1),
        new(Probes.MovedEnvelope, (_, _, other) => other),
        new(Probes.SwappedVersions, (_, older, _) => older),
        Flip(Probes.CompressionFlag, RowHeader.Size + 1, 1),
        Flip(Probes.StateCleared, 0, RowHeader.SealedLive),
        new(Probes.StateClearedWithExpiry, (own, _, _) => [RowHeader.ClearLive, (byte)(own[1] ^ 1), .. own[2..]]),
        new(Probes.StateSet, (own, _, _) =>
            [.. own[..RowHeader.Size], .. own[RowHeader.Size..].Select(_ => (byte)'x')]),
        Flip(Probes.ReservedBit, 0, 0b1000),
        Flip(Probes.TombstoneBit, 0, RowHeader.Tombstone),
        Flip(Probes.ChangedExpiry, 1, 1),
        Flip(Probes.ClearTombstone, 0, RowHeader.SealedLive | RowHeader.Tombstone),
        Flip(Probes.ReservedState, 0, 0b100),
        Flip(Probes.UnknownVersion, RowHeader.Size, 0b1000),
        Flip(Probes.UnknownKey, RowHeader.Size + 2, 0b100_0000),
    ];

    private static RowEdit Flip(Probe? probe, Index at, byte bits) => new(probe, (own, _, _) =>
    {
        own[at] ^= bits;
        return own;
    });
}
