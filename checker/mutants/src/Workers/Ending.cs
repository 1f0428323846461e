namespace Elastickv.Jepsen.Mutants.Workers;

internal enum Ending
{
    Passed,
    Failed,

    /// <summary>The test reached its step limit.</summary>
    CutOff,

    /// <summary>The test exceeded its CPU or wall-clock time limit.</summary>
    Hung,
}
