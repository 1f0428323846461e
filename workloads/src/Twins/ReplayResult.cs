namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>The result of replaying a difference between two builds.</summary>
internal enum ReplayResult
{
    Repeated,
    NotRepeated,

    /// <summary>The baseline's own reply changed between trials, so the comparison is inconclusive.</summary>
    BaselineVaries,
}
