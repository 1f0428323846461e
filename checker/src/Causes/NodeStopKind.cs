namespace Elastickv.Jepsen.Checker.Causes;

internal enum NodeStopKind
{
    /// <summary>The node had no reason to stop.</summary>
    Unprovoked,

    /// <summary>The node refused a start that it had to refuse.</summary>
    Demanded,

    /// <summary>A fault allowed the node to stop, such as a damaged or rolled-back disk.</summary>
    Allowed,

    /// <summary>The node rejected the command line that the suite gave it.</summary>
    WrongFlags,

    /// <summary>Something other than the suite sent SIGKILL, which a node cannot do to itself.</summary>
    Killed,
}
