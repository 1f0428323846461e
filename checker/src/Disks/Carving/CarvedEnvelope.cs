using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Formats.Envelopes;

namespace Elastickv.Jepsen.Checker.Disks.Carving;

/// <summary>An envelope that was found by its header, without any format of rows, entries or snapshots.</summary>
/// <param name="Offset">Where it stands in its file, or else the record, block, page or stream that holds it.</param>
/// <param name="Key">The key that its header names. Its cipher may be disposed of.</param>
internal readonly record struct CarvedEnvelope(long Offset, KnownKey Key, Nonce Nonce)
{
    /// <summary>Its length, or 0 if that is unknown. It is a guess unless the envelope opens or is whole.</summary>
    public int Length { get; init; }

    /// <summary>A hash of the 16 bytes that follow its header.</summary>
    public uint Head { get; init; }

    /// <summary>The first and the last four bytes of its tag, or zeros if its length is unknown.</summary>
    public (uint First, uint Last) Tag { get; init; }

    /// <summary>The run's values in its plaintext. Decryption needs no tag, so an unopened one can have some.</summary>
    public ImmutableArray<SealedValue> Values { get; init; }

    /// <summary>Pebble's sequence number of its row, or 0.</summary>
    public ulong Sequence { get; init; }

    /// <summary>The key of its row as the file has it, if that was asked for and is known.</summary>
    public byte[]? StoredKey { get; init; }

    /// <summary>Whether its tag is valid.</summary>
    public bool IsOpened { get; init; }

    /// <summary>Whether it opens as a row, not as a log entry. If it does not open, its key's purpose tells.</summary>
    public bool IsOfRow { get; init; }

    /// <summary>Whether it is the value of a pair in an intact container, so that it is not cut short.</summary>
    public bool IsWhole { get; init; }

    /// <summary>Whether it is in the raw bytes of a container or of compressed data, which cut envelopes up.</summary>
    public bool IsLoose { get; init; }

    public bool IsCompressed { get; init; }
}
