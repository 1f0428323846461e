namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>
/// The reason category of an inconclusive check, which determines the known bugs that can account for it.
/// </summary>
internal enum Lack
{
    /// <summary>A reason unrelated to node bugs, such as unreadable evidence, a limit or a suite failure.</summary>
    Other,

    /// <summary>Clients were not served. Any disruption explains that.</summary>
    NotServed,

    /// <summary>The plan or a replica did not get far enough. An earlier outage explains that.</summary>
    DidNotHappen,

    /// <summary>A disk lacks data. Only an outage of its own node explains that.</summary>
    NotOnDisk,
}
