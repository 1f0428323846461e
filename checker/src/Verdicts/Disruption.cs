namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>How much service a bug takes away, from least to most.</summary>
internal enum Disruption
{
    /// <summary>The cluster keeps serving.</summary>
    None,

    /// <summary>Some requests fail.</summary>
    FailedRequests,

    /// <summary>A node stops serving or following its cluster.</summary>
    Outage,

    /// <summary>An outage with a certain beginning: the process exits.</summary>
    Stop,
}
