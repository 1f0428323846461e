using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>
/// Recognizes storage and cipher errors by Go package names and keywords. Kills, partitions and elections damage
/// neither component, so they never excuse these errors.
/// </summary>
internal static partial class StorageErrors
{
    private const RegexOptions Options =
        RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase | RegexOptions.CultureInvariant;

    private const int Timeout = 60_000;

    public static bool IsStorageError(string error) => Store().IsMatch(error) ? !Transient().IsMatch(error) : IsCipherError(error);

    /// <summary>
    /// Checks whether an error is a decryption failure or another permanent cipher error, which not even a full disk
    /// explains.
    /// </summary>
    public static bool IsCipherError(string error) =>
        DecryptionFailures.Matches(error) || (Cipher().IsMatch(error) && !Transient().IsMatch(error));

    [GeneratedRegex(
        @"\b(store|encryption|fsmwire|snappy|zstd|proto): |\b(pebble|sqlite|sst|sstable|mvcc|sidecar|checksum|crc)\b"
            + @"|\b(corrupt|malformed|unmarshal|decompress)|\binvalid [\w ]*(length|header)|\b(list|stream) meta\b",
        Options,
        Timeout)]
    private static partial Regex Store();

    [GeneratedRegex(@"\b(cipher|crypto/|nonce|keystore|key_id|(dek|aes|gcm)\b|encrypted value)", Options, Timeout)]
    private static partial Regex Cipher();

    /// <summary>
    /// Matches the errors of a node that is stopping, or waiting for its registration or its key service.
    /// </summary>
    [GeneratedRegex(@"\b(closed|shutting down|halt|halting|registered|registration|kms|vault)\b", Options, Timeout)]
    private static partial Regex Transient();
}
