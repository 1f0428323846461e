namespace Elastickv.Jepsen.Checker.Explanations.Replay;

internal enum RequestOutcome
{
    Refused,
    Applied,

    /// <summary>It succeeded without writing, because all its rows had a version at its timestamp.</summary>
    Skipped,

    /// <summary>It is a retry, and its primary key has a version at the timestamp of its previous attempt.</summary>
    AlreadyDone,
}
