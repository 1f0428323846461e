using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Plans.Expectations;

/// <summary>A behaviour that a correct node must show in a scenario.</summary>
/// <param name="Text">One sentence.</param>
/// <param name="Checkers">The names of the checkers that can refute it.</param>
internal sealed record Expectation(string Text, ImmutableArray<string> Checkers)
{
    private static readonly ImmutableArray<string> EarlierTexts =
    [
        "What has an end is served until then, and not after it.",
        "Every node serves writes again once all is over.",
        "A node starts whenever it is started, refuses only a sidecar that lacks something, and never ends by itself.",
        "No value lies in clear where its phase forbids it, everything opens, and no nonce comes twice.",
        "All nodes hold the same values, keys and writers.",
        "Every admin call is refused that would harm the cluster.",
        "The rollout goes through.",
        "Everything that was planned was done and seen.",
    ];

    /// <summary>In a stored plan, a feature that this expectation needs and a known issue could exclude.</summary>
    public string? Needs { get; init; }

    /// <summary>
    /// The expectations appended to every scenario's own. If several expectations name a checker, its result counts
    /// only for the first.
    /// </summary>
    public static ImmutableArray<Expectation> Always { get; } =
    [
        new("No acknowledged write is lost, and no read is stale.", ["linearizable", "durable"]),
        new("A value with a TTL is served until it expires, and not afterwards.", ["expiry"]),
        new("No client gets the reply to another request.", ["replies"]),
        new("Every node accepts writes again after all faults are healed.", ["live"]),
        new("Every replica catches up, and every Raft log is truncated.", ["progress", "compaction"]),
        new("No operation keeps failing on a healthy cluster.", ["persistent-errors", "availability"]),
        new("A node starts unless it must refuse, and never exits unexpectedly.", ["refusals"]),
        new(
            "No disk holds forbidden cleartext, every envelope decrypts, and no nonce is reused.",
            ["canary-scan", "bytes", "envelopes", "nonces"]),
        new("All nodes have the same data, keys and writer registry.", ["replicas", "sidecars", "writer-registry"]),
        new("Every unsafe admin call is rejected.", ["admin"]),
        new("The rollout completes.", ["rollout"]),
        new("Every planned fault was injected and its effect observed.", ["coverage", "stats", "collisions"]),
    ];

    /// <summary>Checks whether this is one of <see cref="Always"/>, in current or older wording.</summary>
    public bool IsCommon() => Always.Any(always => always.Text == Text) || EarlierTexts.Contains(Text);
}
