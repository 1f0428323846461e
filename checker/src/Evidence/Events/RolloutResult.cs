namespace Elastickv.Jepsen.Checker.Evidence.Events;

internal enum RolloutResult
{
    Done,
    NotDone,

    /// <summary>The node replied that it does not implement the call.</summary>
    Unsupported,
}
