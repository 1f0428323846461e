namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>Everything that follows from <see cref="Finding.Kind"/>. It converts to its name.</summary>
/// <param name="name">As verdicts store it.</param>
/// <param name="mechanism">What it proves or is a symptom of; null if it only says why a check is inconclusive.</param>
internal sealed class FindingKind(string name, Mechanism? mechanism = null)
{
    /// <summary>Declares a violation that is a mechanism of its own.</summary>
    /// <param name="name">As verdicts store it.</param>
    /// <param name="what">What went wrong, as a clause.</param>
    /// <param name="expected">What a correct node does instead, as a clause.</param>
    public FindingKind(string name, string what, string expected)
        : this(name, new Mechanism(name, what, expected))
    {
    }

    public string Name => name;

    public Mechanism? Mechanism => mechanism;

    /// <summary>For an audit: what is at stake, in one sentence.</summary>
    public string? Meaning { get; init; }

    /// <summary>What the user can do if it is inconclusive.</summary>
    public string? Advice { get; init; }

    public Lack Lack { get; init; }

    /// <summary>Set where the mechanism does not already say so.</summary>
    public Disruption Disruption { get; init; }

    /// <summary>Whether it ended the run early, so that other inconclusive findings follow from it.</summary>
    public bool AffectsEveryCheck { get; init; }

    /// <summary>Whether it leaves only its <see cref="Finding.Subject"/> undecided, not its whole checker.</summary>
    public bool IsAboutSubject { get; init; }

    /// <summary>Whether it says that a sidecar lacks a change of keys.</summary>
    public bool IsSidecarLag { get; init; }

    /// <summary>
    /// Only consistency and availability can be, so that cleartext, nonces, keys, stops and any future kind still
    /// decide, whichever checker reports them.
    /// </summary>
    public bool CanBeQuarantined
    {
        get => field || mechanism?.Scope is MechanismScope.Key or MechanismScope.Replicas or MechanismScope.Service;
        init;
    }

    public static implicit operator string(FindingKind kind) => kind.Name;

    public override string ToString() => name;
}
