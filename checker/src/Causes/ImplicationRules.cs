using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>
/// Groups violations under the violation that explains them. One wrong row, nonce or sidecar is often reported by
/// several checkers.
/// </summary>
internal static class ImplicationRules
{
    private const string ReplicasDiffer = "replicas-differ";

    /// <summary>
    /// The rules by which one disk finding explains others, in order of application. Explanations can form chains.
    /// </summary>
    private static readonly ImmutableArray<Implication> OnDisks =
    [
        // A row that is missing or wrong differs from the other replicas, from the log and from what was written.
        new(MechanismCatalogue.WriteLost, SameKey, ReplicasDiffer, "log-not-applied"),
        new("foreign-value", SameKey, ReplicasDiffer, "log-not-applied", "future-value", MechanismCatalogue.WriteLost),
        new("double-envelope", SameKey, ReplicasDiffer),
        new(MechanismCatalogue.Cleartext, SameNode, "row-flags"),

        // Nonces are attributed to their writers through the registry of their key.
        new("nonce-reused", Anywhere, "counter-fell"),
        new("nonce-reused", SameNode, "registry-missing"),
        new("nonce-unregistered", Anywhere, "shared-ciphertext", "nonce-reused", "counter-fell"),
        new("key-purpose", Anywhere, "nonce-unregistered"),
        new("epoch-behind", Anywhere, "nonce-unregistered", "registry-missing"),

        // A node encrypts as its sidecar says.
        new("sidecar-not-as-logged", Anywhere, "sidecar-differs"),
        new("sidecar-not-as-logged", SameNode, "retired-key", "key-missing"),
        new("retirement-missed", Anywhere, "sidecar-differs"),
        new("sidecar-behind", Anywhere, "sidecar-differs"),
        new("sidecar-behind", SameNode, "sidecar-not-as-logged", "sealed-too-early", MechanismCatalogue.Cleartext),

        // Nothing can be read, or registered, under a key that every node has dropped.
        new("key-unknown", Anywhere, "registry-stray"),
        new("key-unknown", NamesAKey, MechanismCatalogue.KeepsFailing, "node-died", MechanismCatalogue.NodeRefused),

        // A broken sidecar keeps its node from starting, and hides which keys exist and which were retired.
        new("sidecar-illegal", SameNode, "key-unknown", "registry-lost"),
        new("sidecar-illegal", NamesTheSidecar, MechanismCatalogue.NodeRefused),
    ];

    private static readonly ImmutableArray<Implication> OnClients =
    [
        // A node that acknowledges writes which it can still lose also serves reads without them.
        new(MechanismCatalogue.WriteLost, Anywhere, MechanismCatalogue.StaleRead),

        // A transaction that loses one of its writes is seen in part.
        new(MechanismCatalogue.WriteLost, SameKeyOrFamily, MechanismCatalogue.NotAtomic),
    ];

    /// <summary>Applies the implications among disk findings. Call it before client anomalies are grouped.</summary>
    public static void ApplyToDisks(List<Clue> clues)
    {
        foreach (var implication in OnDisks)
            Apply(implication, clues, root => root.Finding.Capture is not null || root.Mechanism.Scope != MechanismScope.Key);
    }

    /// <summary>
    /// Attributes stale reads and atomicity violations to lost writes. Call it after client anomalies are grouped.
    /// </summary>
    public static void ApplyToClients(List<Clue> clues)
    {
        foreach (var implication in OnClients)
            Apply(implication, clues, root => root.Signature == MechanismCatalogue.WriteLost);
    }

    /// <summary>
    /// Applies one rule, marking findings as consequences of a root finding. Findings with the same signature are
    /// marked together, because checkers report only a sample.
    /// </summary>
    private static void Apply(Implication implication, List<Clue> clues, Predicate<Clue> isRoot)
    {
        var open = clues.FindAll(clue => clue.IsViolation && !clue.IsExplained);
        var roots = open.FindAll(clue => clue.Mechanism.Name == implication.Root && isRoot(clue));
        var groups = open.Where(clue => implication.Implied.Contains(clue.Mechanism.Name))
            .GroupBy(clue => clue.Signature, StringComparer.Ordinal)
            .ToList();
        foreach (var group in groups)
        {
            if (roots.Find(root => group.Any(clue => implication.IsRelated(root, clue))) is not { } cause)
                continue;
            foreach (var clue in group)
                clue.Follow(cause);
        }
    }

    private static bool Anywhere(Clue root, Clue other) => true;

    private static bool SameNode(Clue root, Clue other) => root.Node is not null && root.Node == other.Node;

    private static bool SameKey(Clue root, Clue other) => ClientKey(root) is { } key && key == ClientKey(other);

    /// <summary>
    /// Checks whether two findings concern the same key. The key of <c>other</c> may omit the trailing number, as when
    /// it names all bank accounts.
    /// </summary>
    private static bool SameKeyOrFamily(Clue root, Clue other) =>
        SameKey(root, other) || (ClientKey(root) is { } key && key.TrimEnd("0123456789".ToCharArray()) == ClientKey(other));

    private static bool NamesAKey(Clue root, Clue other) => DamageRules.IsAboutMissingKeys(other.Finding);

    private static bool NamesTheSidecar(Clue root, Clue other) =>
        SameNode(root, other) && other.Finding.Variant?.Contains("sidecar", StringComparison.Ordinal) == true;

    /// <summary>
    /// Returns a finding's key without any generated suffix of special characters or storage prefix such as
    /// <c>!redis|str|</c>.
    /// </summary>
    private static string? ClientKey(Clue clue) =>
        KeyEndings.Remove(clue.Finding.Key) is { } key ? key[(key.LastIndexOf('|') + 1)..] : null;

    /// <param name="Root">The failure mode that explains the others.</param>
    /// <param name="IsRelated">Checks whether a root finding and another concern the same data.</param>
    /// <param name="Implied">The failure modes that the root explains.</param>
    private sealed record Implication(string Root, Func<Clue, Clue, bool> IsRelated, params ImmutableArray<string> Implied);
}
