namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>What an inconclusive check lacked. It decides which accepted bugs can have prevented the check.</summary>
internal enum Lack
{
    /// <summary>Nothing that a bug of the node explains: unreadable evidence, a limit, a failure of the suite.</summary>
    Other,

    /// <summary>Clients were not served. Any disruption explains that.</summary>
    NotServed,

    /// <summary>The plan or a replica did not get far enough. An earlier outage explains that.</summary>
    DidNotHappen,

    /// <summary>A disk lacks data. Only an outage of its own node explains that.</summary>
    NotOnDisk,
}
