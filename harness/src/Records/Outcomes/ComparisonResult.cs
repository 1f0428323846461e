namespace Elastickv.Jepsen.Harness.Records.Outcomes;

/// <summary>The result of comparing a run's violations with a base build.</summary>
internal enum ComparisonResult
{
    NotCompared,

    Worse,

    Undecided,

    /// <summary>The candidate build is no worse than the base, and one of its runs had no inconclusive check.</summary>
    NoWorse,

    /// <summary>
    /// The candidate build is no worse than the base, but each of its runs had an inconclusive check.
    /// </summary>
    NoWorseButUntested,
}
