namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>What became of a difference when it was replayed.</summary>
internal enum ReplayResult
{
    Repeated,
    NotRepeated,

    /// <summary>The baseline disagreed with itself, so the reply proves nothing.</summary>
    BaselineVaries,
}
