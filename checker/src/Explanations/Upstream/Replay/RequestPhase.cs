namespace Elastickv.Jepsen.Checker.Explanations.Replay;

/// <summary>The transaction phase of a logged request. The first four values match upstream's numbering.</summary>
internal enum RequestPhase
{
    OnePhase,
    Prepare,
    Commit,
    Abort,

    /// <summary>
    /// The reference node's log format: commands that each replica executes. The rows that they write appear only in
    /// the store.
    /// </summary>
    Commands,
}
