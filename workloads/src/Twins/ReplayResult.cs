namespace Elastickv.Jepsen.Workloads.Twins;

internal enum ReplayResult
{
    Repeated,
    NotRepeated,

    /// <summary>The baseline's own reply changed between trials, so the comparison is inconclusive.</summary>
    BaselineVaries,
}
