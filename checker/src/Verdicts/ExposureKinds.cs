namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>The kinds of finding in which a disk exposes data or keys to an attacker, worst first.</summary>
internal static class ExposureKinds
{
    public static readonly FindingKind KeyLeak = new("key-leak", RankedMechanisms.KeyLeak)
    {
        Meaning = "An encryption key is on disk in cleartext: anyone with the disk can decrypt the data that it "
            + "protects.",
    };

    public static readonly FindingKind KeyGuessable = new(
        "key-guessable",
        Harm.ExposesData,
        "a data key is not random",
        "a data key is 32 bytes from a cryptographic random source")
    {
        Meaning = "A data key is not random: anyone who guesses it can decrypt the data that it protects.",
    };

    public static readonly FindingKind NonceReused = new("nonce-reused", RankedMechanisms.NonceReused)
    {
        Meaning = "A nonce was used twice with one key: anyone with both ciphertexts learns about both values and can "
            + "forge others.",
    };

    public static readonly FindingKind KeyReused = new(
        "key-reused", Harm.ExposesData, "two key ids have the same key material", "every DEK is generated afresh")
    {
        Meaning = "One key has several ids, so nonces that look distinct may collide.",
    };

    public static readonly FindingKind SharedCiphertext = new(
        "shared-ciphertext",
        Harm.ExposesData,
        "a node stores ciphertext with another node's nonces",
        "a node encrypts the rows that it applies itself")
    {
        Meaning = "A node stored another node's ciphertexts instead of encrypting the rows itself.",
    };

    public static readonly FindingKind RegistryCollision = new(
        "registry-collision",
        Harm.ExposesData,
        "two nodes share a node id in their nonces",
        "the writer registry gives each short node id to one node")
    {
        Meaning = "Two nodes share the short id used in nonces, so both may use the same nonce.",
    };

    public static readonly FindingKind CanaryLeak = new("canary-leak", RankedMechanisms.Cleartext)
    {
        Meaning = "Values that must be encrypted are in cleartext: anyone with the disk can read them.",
    };

    public static readonly FindingKind ClearAboveCutover = new("clear-above-cutover", RankedMechanisms.Cleartext)
    {
        Meaning = "Raft log entries above the raft cutover are in cleartext.",
    };

    public static readonly FindingKind ClearAfterCutover = new("clear-after-cutover", RankedMechanisms.Cleartext)
    {
        Meaning = "Rows written after the storage cutover are in cleartext.",
    };

    public static readonly FindingKind RotatedKeyUsed = new("rotated-key-used", RankedMechanisms.RetiredKey)
    {
        Meaning = "A key was still used after it had been rotated out.",
    };

    public static readonly FindingKind KeyPartReadable = new(
        "key-part-readable",
        Harm.ExposesData,
        "user data is readable in row keys",
        "no user data is in cleartext on a disk");

    public static readonly FindingKind RewriteIncomplete = new(
        "rewrite-incomplete",
        Harm.ExposesData,
        "a finished rewrite left rows behind",
        "after a rewrite, every version in every group is encrypted under the active key");

    public static readonly FindingKind LeftBehind = new(
        "left-behind",
        Harm.ExposesData,
        "old cleartext is left over after a rewrite",
        "rewritten data leaves no cleartext behind");

    public static readonly FindingKind FormerKeyCopied = new(
        "former-key-copied",
        Harm.ExposesData,
        "a file keeps a key that the sidecar has given up",
        "a retired key, or a key under a replaced KEK, remains only in logs, stores and snapshots");
}
