namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>How the supervisor treats a node's exit.</summary>
internal enum Supervision
{
    /// <summary>An exit is a finding, and the node is restarted.</summary>
    Watched,

    /// <summary>A fault has stopped the node and is responsible for restarting it.</summary>
    TakenDown,

    /// <summary>An exit is expected, and the node is not restarted.</summary>
    ExitExpected,
}
