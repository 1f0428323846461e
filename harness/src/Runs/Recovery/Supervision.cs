namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>Who decides whether a node runs.</summary>
internal enum Supervision
{
    /// <summary>An exit of its own is a finding, and it is restarted.</summary>
    Watched,

    /// <summary>A fault has stopped it, and it stays stopped until that fault starts it.</summary>
    TakenDown,

    /// <summary>It may exit by itself, and is not restarted.</summary>
    ExitExpected,
}
