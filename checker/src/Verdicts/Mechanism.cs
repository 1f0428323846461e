namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>A way in which a database goes wrong.</summary>
/// <param name="Name">As <c>verdict.json</c> spells it.</param>
/// <param name="What">As part of a sentence.</param>
/// <param name="Expected">What a sound database does instead, as a clause; null where the findings say it themselves.</param>
/// <param name="Scope">What else it explains.</param>
internal sealed record Mechanism(
    string Name, string What, string? Expected, MechanismScope Scope = MechanismScope.Itself)
{
    /// <summary>Whether the same findings in the store and in the Raft log are different bugs.</summary>
    public bool DependsOnPlace { get; init; }

    public Disruption Disruption { get; init; }
}
