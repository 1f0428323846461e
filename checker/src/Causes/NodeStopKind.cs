namespace Elastickv.Jepsen.Checker.Causes;

internal enum NodeStopKind
{
    /// <summary>The node had no reason to stop.</summary>
    Unprovoked,

    /// <summary>The node correctly refused to start.</summary>
    Demanded,

    /// <summary>A fault allowed the node to stop, such as a damaged or rolled-back disk.</summary>
    Allowed,

    /// <summary>The node rejected the command line that the suite gave it.</summary>
    WrongFlags,

    /// <summary>Something other than the suite killed the node with SIGKILL.</summary>
    Killed,
}
