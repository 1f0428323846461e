namespace Elastickv.Jepsen.Checker.Explanations.Replay;

/// <summary>The transaction phase of a logged request. The first four values match upstream's numbering.</summary>
internal enum RequestPhase
{
    OnePhase,
    Prepare,
    Commit,
    Abort,

    /// <summary>
    /// Commands that each replica runs, as the reference node logs them. Only the store has their rows.
    /// </summary>
    Commands,
}
