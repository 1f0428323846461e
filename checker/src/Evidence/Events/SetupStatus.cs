namespace Elastickv.Jepsen.Checker.Evidence.Events;

internal enum SetupStatus
{
    Ready,

    /// <summary>The node gave positive evidence that it lacks the protocol or a command.</summary>
    Unsupported,

    /// <summary>Setup timed out or got an error, which proves nothing about what the node supports.</summary>
    Failed,

    /// <summary>The workload needs a command that the plan avoids.</summary>
    Avoided,
}
