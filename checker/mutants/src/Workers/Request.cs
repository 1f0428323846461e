namespace Elastickv.Jepsen.Mutants.Workers;

/// <summary>What a worker is asked to run.</summary>
/// <param name="Test">Null to list the tests, and the mutants that static constructors reach.</param>
/// <param name="Mutant">The number of the one that is switched on.</param>
/// <param name="Steps">After so many the test is cut off.</param>
internal sealed record Request(TestName? Test, int Mutant = MutantSwitch.None, long Steps = long.MaxValue)
{
    /// <summary>The mutant is on from before the first static constructor, in a copy of the code of its own.</summary>
    public bool FromLoad { get; init; }

    /// <summary>The reply is to tell which mutants were reached.</summary>
    public bool Covers { get; init; }

    /// <summary>Processor time after which the worker is ended, for loops that take no steps.</summary>
    public double Seconds { get; init; } = 600;
}
