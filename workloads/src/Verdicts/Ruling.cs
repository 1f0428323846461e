namespace Elastickv.Jepsen.Workloads.Verdicts;

/// <summary>The result of <see cref="VerdictTable.Decide"/>, from the best for the candidate to the worst.</summary>
internal enum Ruling
{
    Passes,

    /// <summary>The test must be repeated. If it cannot be, the result is unknown.</summary>
    NeedsReplay,

    Unknown,
    Fails,
}
