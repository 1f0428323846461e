namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>
/// The metadata of one <see cref="Finding.Kind"/>, such as its failure mode and advice. It converts implicitly to its
/// name.
/// </summary>
/// <param name="name">The name stored in verdicts.</param>
/// <param name="mechanism">The failure mode that it indicates; null for an inconclusive kind.</param>
internal sealed class FindingKind(string name, Mechanism? mechanism = null)
{
    /// <summary>Declares a violation kind with its own failure mode of the same name.</summary>
    /// <param name="what">What went wrong, as a clause.</param>
    /// <param name="expected">What a correct node does instead, as a clause.</param>
    public FindingKind(string name, Harm harm, string what, string expected)
        : this(name, new Mechanism(name, harm, what, expected))
    {
    }

    public string Name => name;

    public Mechanism? Mechanism => mechanism;

    /// <summary>One sentence on the finding's impact, for audit reports.</summary>
    public string? Meaning { get; init; }

    /// <summary>The remedy suggested to the user for an inconclusive finding of this kind.</summary>
    public string? Advice { get; init; }

    public Lack Lack { get; init; }

    /// <summary>The impact on availability, if the failure mode does not already specify it.</summary>
    public Disruption Disruption { get; init; }

    /// <summary>Whether this kind means that the run ended early, which explains other inconclusive findings.</summary>
    public bool AffectsEveryCheck { get; init; }

    /// <summary>Whether only the <see cref="Finding.Subject"/> is inconclusive, rather than the whole check.</summary>
    public bool IsAboutSubject { get; init; }

    /// <summary>Whether this kind means that a sidecar is missing a key change.</summary>
    public bool IsSidecarLag { get; init; }

    public static implicit operator string(FindingKind kind) => kind.Name;

    public override string ToString() => name;
}
