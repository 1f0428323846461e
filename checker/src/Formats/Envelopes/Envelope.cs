using System.Buffers.Binary;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Formats.Envelopes;

/// <summary>
/// An encrypted storage or raft envelope (spec §2.3, §3.1): version ‖ flag ‖ BE4 key id ‖ nonce 12 ‖ ciphertext ‖ tag
/// 16.
/// </summary>
internal readonly record struct Envelope(ReadOnlyMemory<byte> Bytes)
{
    public const int Overhead = 34;
    public const int TagSize = 16;
    public const int PrefixSize = 6;
    public const int CiphertextOffset = PrefixSize + Nonce.Size;

    /// <summary>Envelope version 1, the only one that raft envelopes use.</summary>
    public const byte KnownVersion = 1;

    /// <summary>Flag bit of a body that was compressed before it was sealed.</summary>
    public const byte Compressed = 1;

    public byte Version => Bytes.Span[0];

    /// <summary>Whether the version is a recognized storage envelope version.</summary>
    internal bool HasStorageVersion => Versions.Find(Versions.StorageEnvelope, Version) is not null;

    internal bool HasRaftVersion => Versions.Find(Versions.RaftEnvelope, Version) is not null;

    public byte Flag => Bytes.Span[1];

    public uint KeyId => BinaryPrimitives.ReadUInt32BigEndian(Bytes.Span[2..]);

    /// <summary>The raw version, flag and key id, which begin the storage AAD.</summary>
    public ReadOnlySpan<byte> Prefix => Bytes.Span[..PrefixSize];

    public ReadOnlySpan<byte> NonceBytes => Bytes.Span.Slice(PrefixSize, Nonce.Size);

    public ReadOnlySpan<byte> Ciphertext => Bytes.Span[CiphertextOffset..^TagSize];

    public ReadOnlySpan<byte> Tag => Bytes.Span[^TagSize..];

    /// <summary>Checks whether the bytes are long enough to be an envelope.</summary>
    public static bool Fits(ReadOnlyMemory<byte> bytes) => bytes.Length >= Overhead;
}
