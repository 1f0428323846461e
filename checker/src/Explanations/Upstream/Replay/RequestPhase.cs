namespace Elastickv.Jepsen.Checker.Explanations.Replay;

/// <summary>What a logged request asks for. The first four have the numbers of upstream's phases.</summary>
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
