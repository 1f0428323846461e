namespace Elastickv.Jepsen.Mutants.Workers;

/// <summary>A request for a worker to run one test or to list all tests.</summary>
/// <param name="Test">Null to list the tests, and the mutants that static constructors reach.</param>
/// <param name="Mutant">The number of the mutant to activate.</param>
/// <param name="Steps">The step limit of the test.</param>
internal sealed record Request(TestName? Test, int Mutant = MutantSwitch.None, long Steps = long.MaxValue)
{
    /// <summary>
    /// Whether to load a separate copy of the code, with the mutant active before any static constructor runs.
    /// </summary>
    public bool FromLoad { get; init; }

    /// <summary>Whether the reply should list the mutants that the test reached.</summary>
    public bool Covers { get; init; }

    /// <summary>The CPU time after which the worker is killed. This ends loops that contain no mutation site.</summary>
    public double Seconds { get; init; } = 600;
}
