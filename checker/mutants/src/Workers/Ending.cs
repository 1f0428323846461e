namespace Elastickv.Jepsen.Mutants.Workers;

/// <summary>How a run of a test ended.</summary>
internal enum Ending
{
    Passed,
    Failed,

    /// <summary>Its steps were used up.</summary>
    CutOff,

    /// <summary>Its processor time was used up, or it waited for ever.</summary>
    Hung,
}
