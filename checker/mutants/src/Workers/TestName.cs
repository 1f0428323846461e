namespace Elastickv.Jepsen.Mutants.Workers;

/// <param name="Fixture">The full name of its class.</param>
/// <param name="Place">The zero-based index among the fixture's cases, since names need not be unique.</param>
internal sealed record TestName(string Fixture, int Place, string FullName)
{
    /// <summary>The path of the assembly that contains the fixture.</summary>
    public string Assembly { get; init; } = "";
}
