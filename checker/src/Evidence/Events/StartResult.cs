namespace Elastickv.Jepsen.Checker.Evidence.Events;

internal enum StartResult
{
    /// <summary>The node opened its ports.</summary>
    Ready,

    /// <summary>The node exited during startup.</summary>
    Refused,

    /// <summary>The node neither opened its ports nor exited in time.</summary>
    Silent,
}
