namespace Elastickv.Jepsen.Mutants.Workers;

/// <summary>How a run of a test ended.</summary>
internal enum Ending
{
    Passed,
    Failed,

    /// <summary>The test reached its step limit.</summary>
    CutOff,

    /// <summary>The test exceeded its CPU or wall-clock time limit.</summary>
    Hung,
}
