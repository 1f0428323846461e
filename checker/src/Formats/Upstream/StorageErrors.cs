using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>
/// Recognizes the errors that report damaged data. Kills, partitions and elections damage none, so they never excuse
/// these errors. The name of the package that returns an error proves nothing.
/// </summary>
internal static partial class StorageErrors
{
    private const RegexOptions Options =
        RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase | RegexOptions.CultureInvariant;

    private const int Timeout = 60_000;

    public static bool IsDamage(string error) =>
        IsCipherError(error) || (Store().IsMatch(error) && !Transient().IsMatch(error));

    /// <summary>
    /// Checks whether an error is a decryption failure or another permanent cipher error, which not even a full disk
    /// explains.
    /// </summary>
    public static bool IsCipherError(string error) =>
        DecryptionFailures.Matches(error) || (Cipher().IsMatch(error) && !Transient().IsMatch(error));

    [GeneratedRegex(
        @"\b(fsmwire|snappy|zstd|proto): |\b(checksum|crc)\b|\b(corrupt|malformed|unmarshal|decompress)"
            + @"|\binvalid [\w ]*(length|header|UTF-8)|pebble/table: |\b(list|stream) meta\b",
        Options,
        Timeout)]
    private static partial Regex Store();

    [GeneratedRegex(@"\b(cipher: |crypto/|nonce size|gcm\b|encrypted value)", Options, Timeout)]
    private static partial Regex Cipher();

    /// <summary>
    /// Matches the errors of a node that is stopping, or waiting for its registration or its key service.
    /// </summary>
    [GeneratedRegex(@"\b(closed|shutting down|halt|halting|registered|registration|kms|vault)\b", Options, Timeout)]
    private static partial Regex Transient();
}
