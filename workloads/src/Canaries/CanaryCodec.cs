using System.Buffers;
using System.Buffers.Binary;
using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;

namespace Elastickv.Jepsen.Workloads.Canaries;

/// <summary>
/// Encodes and decodes canaries: unique, incompressible values that can be found on disk and traced to their write.
/// </summary>
/// <remarks>
/// A canary is <c>CNRY</c> plus 32 bytes of ciphertext in base64url (AES-256-CBC, zero IV, key derived from the seed).
/// The plaintext is BE8 operation ‖ BE4 key ‖ BE4 process ‖ phase ‖ key letter ‖ 14 zeros. The first block is unique,
/// and the zeros rule out chance matches.
/// </remarks>
internal sealed class CanaryCodec : IDisposable
{
    public const string Prefix = "CNRY";
    private const int Size = 32;
    private const int PhaseOffset = 16;
    private const int LetterOffset = 17;

    /// <summary>The length of an encoded canary in characters.</summary>
    public static readonly int TextLength = Prefix.Length + Base64Url.GetEncodedLength(Size);
    private static readonly byte[] ZeroIv = new byte[16];

    private readonly Lock _lock = new();
    private readonly Aes _aes = Aes.Create();

    public CanaryCodec(ulong seed)
    {
        Span<byte> seedBytes = stackalloc byte[sizeof(ulong)];
        BinaryPrimitives.WriteUInt64BigEndian(seedBytes, seed);
        _aes.Key = SHA256.HashData([.. "elastickv-jepsen canary key"u8, .. seedBytes]);
    }

    public string Encode(CanaryContent content)
    {
        Span<byte> plain = stackalloc byte[Size];
        plain.Clear();
        BinaryPrimitives.WriteInt64BigEndian(plain, content.Operation);
        BinaryPrimitives.WriteInt32BigEndian(plain[8..], content.Key);
        BinaryPrimitives.WriteInt32BigEndian(plain[12..], content.Process);
        plain[PhaseOffset] = content.Phase;
        plain[LetterOffset] = checked((byte)content.Letter);
        lock (_lock)
            return Prefix + Base64Url.EncodeToString(_aes.EncryptCbc(plain, ZeroIv, PaddingMode.None));
    }

    /// <summary>Decodes a canary. Returns null if the text is not a canary of this seed.</summary>
    public CanaryContent? Decode(string text)
    {
        if (text.Length != TextLength || !text.StartsWith(Prefix, StringComparison.Ordinal))
            return null;
        Span<byte> sealedBytes = stackalloc byte[Size];
        if (Base64Url.DecodeFromChars(text.AsSpan(Prefix.Length), sealedBytes, out _, out var length) != OperationStatus.Done || length != Size)
            return null;
        byte[] plain;
        lock (_lock)
            plain = _aes.DecryptCbc(sealedBytes, ZeroIv, PaddingMode.None);
        if (plain.AsSpan(LetterOffset + 1).ContainsAnyExcept((byte)0))
            return null;
        return new CanaryContent(
            BinaryPrimitives.ReadInt64BigEndian(plain),
            BinaryPrimitives.ReadInt32BigEndian(plain.AsSpan(8)),
            plain[PhaseOffset],
            BinaryPrimitives.ReadInt32BigEndian(plain.AsSpan(12)))
        {
            Letter = (char)plain[LetterOffset],
        };
    }

    public void Dispose() => _aes.Dispose();

    /// <summary>Checks whether bytes have a canary's length and prefix, without decrypting them.</summary>
    public static bool IsCanary(ReadOnlySpan<byte> bytes) => bytes.Length == TextLength && bytes.StartsWith("CNRY"u8);

    /// <summary>Returns a canary's ASCII bytes, as they would appear on an unencrypted disk.</summary>
    public static byte[] OnDisk(string text) => Encoding.ASCII.GetBytes(text);
}
