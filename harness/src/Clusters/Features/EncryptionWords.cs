using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Harness.Clusters.Features;

/// <summary>
/// Tells whether a name or a help text concerns keys of encryption, envelopes, the sidecar or a key service. The word
/// "key" alone does not, because clients and TLS have keys too.
/// </summary>
internal static partial class EncryptionWords
{
    public static bool AreIn(string text) => Words().IsMatch(Boundary().Replace(text, " "));

    /// <summary>Matches between the words of a name, as in <c>RewrapDEKs</c> and <c>KEKFile</c>.</summary>
    [GeneratedRegex(
        "[-_.]|(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z]{2})",
        RegexOptions.None,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Boundary();

    [GeneratedRegex(
        @"crypt|cipher|envelope|sidecar|nonce|kms|keystore|keyring|\b(re|un)(wrap|key)|\b(kek|dek|vault|hsm)s?\b"
            + @"|\b(data|master|storage|raft|wrapped|wrapping) keys?\b|\b(rotate|retire|revoke|destroy)\w* keys?\b"
            + @"|\bkey (service|management|material|rotation|provider|admin|ring)",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Words();
}
