namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>A bug's impact on availability, from least to most severe.</summary>
internal enum Disruption
{
    /// <summary>The cluster keeps serving.</summary>
    None,

    /// <summary>Some requests fail.</summary>
    FailedRequests,

    /// <summary>A node stops serving or following its cluster.</summary>
    Outage,

    /// <summary>An outage with a known start time, because the process exited.</summary>
    Stop,
}
