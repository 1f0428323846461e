namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>A failure mode of the database, under which findings are grouped.</summary>
/// <param name="Name">The name stored in <c>verdict.json</c>.</param>
/// <param name="What">The failure as a clause.</param>
/// <param name="Expected">The correct behaviour as a clause; null if the findings state it.</param>
internal sealed record Mechanism(
    string Name, Harm Harm, string What, string? Expected, MechanismScope Scope = MechanismScope.Itself)
{
    /// <summary>Whether the same findings in the store and in the Raft log are different bugs.</summary>
    public bool DependsOnPlace { get; init; }

    public Disruption Disruption { get; init; }
}
