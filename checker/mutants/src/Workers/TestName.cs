namespace Elastickv.Jepsen.Mutants.Workers;

/// <summary>One test case.</summary>
/// <param name="Fixture">The full name of its class.</param>
/// <param name="Place">Among the cases of that class, from 0: names need not be unique.</param>
/// <param name="FullName">As NUnit tells it.</param>
internal sealed record TestName(string Fixture, int Place, string FullName)
{
    /// <summary>The file that has its class.</summary>
    public string Assembly { get; init; } = "";
}
