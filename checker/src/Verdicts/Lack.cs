namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>
/// The reason category of an inconclusive check, which determines the known bugs that can account for it.
/// </summary>
internal enum Lack
{
    /// <summary>A reason unrelated to node bugs, such as unreadable evidence, a limit or a suite failure.</summary>
    Other,

    /// <summary>A check is inconclusive because clients were not served. Any disruption can account for this.</summary>
    NotServed,

    /// <summary>
    /// A check is inconclusive because the plan or a replica did not get far enough. An earlier outage can account for
    /// this.
    /// </summary>
    DidNotHappen,

    /// <summary>A check lacked data on a node's disk. Only an outage of that node can account for this.</summary>
    NotOnDisk,
}
