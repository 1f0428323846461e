namespace Elastickv.Jepsen.Checker.Explanations.Replay;

internal enum RequestOutcome
{
    Refused,
    Applied,

    /// <summary>
    /// The request succeeded without writing, because all its rows already had a version at its timestamp.
    /// </summary>
    Skipped,

    /// <summary>
    /// The request is a retry and counts as committed, because its primary key has a version at the earlier attempt's
    /// timestamp.
    /// </summary>
    AlreadyDone,
}
