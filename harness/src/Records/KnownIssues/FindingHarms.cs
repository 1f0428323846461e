using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>Maps failure modes to severity categories.</summary>
internal static class FindingHarms
{
    private static readonly Dictionary<Harm, string[]> Mechanisms = new()
    {
        [Harm.LosesData] =
        [
            "write-lost", "write-twice", "replicas-differ", "object-lost", "log-not-applied", "row-not-logged",
            "foreign-value", "live-value-collected", "deletion-collected", "vote-not-stored", "older-term-committed",
            "committed-without-quorum", "members-differ", "entry-corrupt", "framing-illegal", "framing-sealed",
            "wrong-claim",
            "opcode-reserved", "envelope-broken", "envelope-short", "envelope-flag", "envelope-compression",
            "envelope-version", "double-envelope", "rebadged-row", "row-flags", "row-illegal", "key-unknown",
            "key-unwrap", "key-missing", "key-too-early", "sealed-too-early", "retired-key-needed",
            "rebuilt-without-key", "rewrap-incomplete", "sidecar-differs", "sidecar-behind", "sidecar-fell",
            "sidecar-not-as-logged", "snapshot-header", "key-changed",
        ],
        [Harm.ExposesData] =
        [
            "cleartext", "key-leak", "key-part-readable", "left-behind", "leftover", "tombstone-body",
            "bytes-unexplained", "foreign-reply", "keys-missed", "key-guessable", "key-reused", "key-purpose",
            "retired-key", "retired-key-kept", "rewrite-incomplete", "nonce-reused", "nonce-unregistered",
            "nonce-too-early", "counter-fell", "shared-ciphertext", "epoch-fell", "epoch-behind", "registry-collision",
            "sidecar-missing", "sidecar-mode", "started-in-spite", "former-key-copied", "retirement-missed",
        ],
        [Harm.StopsNodes] =
        [
            "node-down", "node-halted", "node-refused", "node-died", "not-serving", "unavailable", "keeps-failing",
            "replica-stalled", "needs-one-leader", "writes-stalled", "reads-stalled", "step-refused",
            "forbidden-call-accepted", "registry-missing", "registry-lost", "registry-malformed", "sidecar-illegal",
            "sidecar-version", "memory-leak", "goroutine-leak", "descriptor-leak", "thread-leak", "log-not-truncated",
            "key-service-overused",
        ],
        [Harm.Minor] =
        [
            "error-without-code", "changed-by-refusal", "wrong-refusal", "panic-recovered", "snapshots-kept",
            "registry-node", "registry-epochs", "registry-stray", "registry-not-logged",
        ],
    };

    public static IReadOnlyDictionary<string, Harm> ByMechanism { get; } = Mechanisms
        .SelectMany(row => row.Value, (row, name) => (name, row.Key))
        .ToDictionary(StringComparer.Ordinal);

    /// <summary>
    /// Returns a failure mode's severity. Unlisted ones, such as those of user checkers, count as wrong answers.
    /// </summary>
    /// <param name="signature">A signature or a mechanism.</param>
    public static Harm Of(string signature) =>
        ByMechanism.GetValueOrDefault(MechanismCatalogue.NameIn(signature), Harm.WrongAnswer);
}
