namespace Elastickv.Jepsen.Harness.Clusters;

internal enum NodeState
{
    /// <summary>Never started, killed, or exited by itself.</summary>
    Stopped,
    Running,
    Paused,
}
